# The cluster of compose.yaml. host is the name of the container.
cluster: demo
nodes:
  - {id: n1, host: n1, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
  - {id: n2, host: n2, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
  - {id: n3, host: n3, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
tls: {certificate: certs}

# The cluster of ftqueue.yaml. host is the name of the pod.
cluster: demo
nodes:
  - {id: n1, host: ftqueue-n1-0.ftqueue, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
  - {id: n2, host: ftqueue-n2-0.ftqueue, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
  - {id: n3, host: ftqueue-n3-0.ftqueue, bind: 0.0.0.0, raft: 7101, binary: 7201, http: 7301, grpc: 7401, sqs: 7601}
# Each pod has its own secret there: tls.crt, tls.key and ca.crt.
tls: {certificate: certs}

# Three nodes on one machine. The same file on every node:
#   ftq node start --config conf/raft-3.yaml --id n1 --bootstrap     (and n2, n3)
# --bootstrap only the first time, when the data directories are empty.
# 'ftq config example' prints a file with every key and what it means.
cluster: demo
data: ../data              # node n1 keeps its state in data/n1; relative to this file
nodes:
  - {id: n1, host: 127.0.0.1, raft: 7101, binary: 7201, grpc: 7401, line: 7501, http: 7301, sqs: 7601}
  - {id: n2, host: 127.0.0.1, raft: 7102, binary: 7202, grpc: 7402, line: 7502, http: 7302, sqs: 7602}
  - {id: n3, host: 127.0.0.1, raft: 7103, binary: 7203, grpc: 7403, line: 7503, http: 7303, sqs: 7603}
raft:
  electionTimeoutMinMillis: 300
  electionTimeoutMaxMillis: 600

# Three nodes with certificates on one machine, from the image that docs/containers.md makes.
#   docker compose up --detach
#   docker compose exec n1 ftq queue create jobs
#   docker compose exec n1 ftq queue push jobs hello
# The console: https://127.0.0.1:7301/, behind a certificate that the browser does not know.
name: ftqueue

x-ftq: &ftq
  image: ftqueue:0.3.0
  pull_policy: never
  volumes:
    - ./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z
    - certificates:/etc/ftqueue/certs
    - data:/var/lib/ftqueue

x-node: &node
  <<: *ftq
  # What 'docker compose exec n1 ftq …' talks to, and as whom.
  environment:
    FTQ_CONNECT: n1:7201,n2:7201,n3:7201
    FTQ_CERTIFICATE: /etc/ftqueue/certs/operator.pem
  depends_on:
    certificates: {condition: service_completed_successfully}
  healthcheck: {test: [CMD, ftq-ready], interval: 10s, timeout: 5s, start_period: 1m}
  stop_grace_period: 30s
  restart: unless-stopped

services:
  # Makes them the first time, and ends.
  certificates:
    <<: *ftq
    working_dir: /etc/ftqueue
    entrypoint: [bash, -c]
    command:
      - "[ -e certs/operator.pem ] || ftq -e 'cert init --config cluster.yaml; cert node --config cluster.yaml; cert client operator'"
  n1:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n1 --bootstrap
    ports: ["127.0.0.1:7301:7301"]
  n2:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n2 --bootstrap
    ports: ["127.0.0.1:7302:7301"]
  n3:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n3 --bootstrap
    ports: ["127.0.0.1:7303:7301"]

volumes:
  certificates:
  data:

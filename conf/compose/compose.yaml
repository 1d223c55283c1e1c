# Three nodes with certificates on one machine, from the image that docs/operating/containers.md makes.
#   docker compose up --detach
#   docker compose exec n1 ftq queue create jobs
#   docker compose exec n1 ftq queue push jobs hello
# If the data matters, do this once the cluster runs. The loss of all volumes then stops it, instead of beginning an empty cluster:
#   echo FTQ_START_OPTIONS=--join >> .env; docker compose up --detach
# From this machine, with the binary ports 7201 to 7203 (gRPC: 7401 to 7403; SQS: 7601 to 7603):
#   (umask 077; docker compose run --rm -T certificates 'cat certs/admin.pem' > admin.pem)
#   export FTQ_CONNECT=127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203 FTQ_CERTIFICATE=admin.pem
#   ftq queue pop jobs
# Access control is on. Invite each program with the rights that it needs:
#   ftq invite shop --role worker --queues 'shop.*' --out shop.context
# The console: https://127.0.0.1:7301/, behind a certificate that the browser does not know. It asks for a key:
#   ftq access key admin --days 1
name: ftqueue

x-ftq: &ftq
  image: ftqueue:0.11.0
  pull_policy: never

x-node: &node
  <<: *ftq
  depends_on:
    certificates: {condition: service_completed_successfully}
  healthcheck: {test: [CMD, ftq-ready], interval: 10s, timeout: 5s, start_period: 1m}
  stop_grace_period: 30s
  restart: unless-stopped

services:
  # Makes the certificates the first time, gives each node its own, and exits. No other service has the key of the CA.
  certificates:
    <<: *ftq
    # New volumes belong to root.
    user: "0"
    working_dir: /etc/ftqueue
    volumes:
      - ./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z
      - certificates:/etc/ftqueue/certs
      - certificate-n1:/etc/ftqueue/n1
      - certificate-n2:/etc/ftqueue/n2
      - certificate-n3:/etc/ftqueue/n3
    entrypoint: [bash, -e, -c]
    command:
      - |
        if [ ! -e certs/n3.pem ]; then
          ftq cert init --config cluster.yaml
          for node in n1 n2 n3; do ftq cert node $$node --config cluster.yaml --host $$node,localhost,127.0.0.1; done
        fi
        [ -e certs/admin.pem ] || ftq cert client admin
        for node in n1 n2 n3; do install -o 10001 -g 10001 -m 0600 certs/$$node.pem $$node/; done
  n1:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n1 ${FTQ_START_OPTIONS:---bootstrap}
    # What 'docker compose exec n1 ftq …' talks to, and as whom.
    environment: {FTQ_CONNECT: "n1:7201,n2:7201,n3:7201", FTQ_CERTIFICATE: /etc/ftqueue/certs/n1.pem}
    volumes:
      - ./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z
      - certificate-n1:/etc/ftqueue/certs:ro
      - data-n1:/var/lib/ftqueue
    ports: ["127.0.0.1:7201:7201", "127.0.0.1:7301:7301", "127.0.0.1:7401:7401", "127.0.0.1:7601:7601"]
  n2:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n2 ${FTQ_START_OPTIONS:---bootstrap}
    environment: {FTQ_CONNECT: "n1:7201,n2:7201,n3:7201", FTQ_CERTIFICATE: /etc/ftqueue/certs/n2.pem}
    volumes:
      - ./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z
      - certificate-n2:/etc/ftqueue/certs:ro
      - data-n2:/var/lib/ftqueue
    ports: ["127.0.0.1:7202:7201", "127.0.0.1:7302:7301", "127.0.0.1:7402:7401", "127.0.0.1:7602:7601"]
  n3:
    <<: *node
    command: node start --config /etc/ftqueue/cluster.yaml --id n3 ${FTQ_START_OPTIONS:---bootstrap}
    environment: {FTQ_CONNECT: "n1:7201,n2:7201,n3:7201", FTQ_CERTIFICATE: /etc/ftqueue/certs/n3.pem}
    volumes:
      - ./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z
      - certificate-n3:/etc/ftqueue/certs:ro
      - data-n3:/var/lib/ftqueue
    ports: ["127.0.0.1:7203:7201", "127.0.0.1:7303:7301", "127.0.0.1:7403:7401", "127.0.0.1:7603:7601"]

volumes:
  certificates:
  certificate-n1:
  certificate-n2:
  certificate-n3:
  data-n1:
  data-n2:
  data-n3:

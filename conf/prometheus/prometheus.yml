# Watches the three nodes of conf/raft-3.yaml:   prometheus --config.file=prometheus.yml
# A cluster is one job whose name begins with "ftqueue"; alerts.yml goes by that.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: ftqueue
    static_configs:
      - targets: ['127.0.0.1:7301', '127.0.0.1:7302', '127.0.0.1:7303']
    # Nodes without TLS serve Prometheus only if it runs as their user, or if their allowUsers names its user.
    # With TLS, 'ftq invite prometheus --role monitor --out prometheus.context' writes the two files of these lines:
    # scheme: https
    # tls_config: {ca_file: prometheus.crt}
    # authorization: {credentials_file: prometheus.key}
  # The relays of one database, started with --http, are a job of their own:
  # - job_name: outbox-shop
  #   static_configs:
  #     - targets: ['127.0.0.1:7701']

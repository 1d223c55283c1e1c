# yaml-language-server: $schema=schema.json
scope: ["shop.*"]
queues:
  shop.mail: {maxDeliveries: 5, rate: 100/s, keepDone: 24h}
schedules:
  shop.nightly: {cron: "0 3 * * *", zone: Europe/Berlin, queue: shop.mail, item: digest}
grants:
  billing: {shop.mail: [push]}

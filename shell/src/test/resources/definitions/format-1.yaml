scope: ["*"]
queues:
  "007": {}
  shop.mail:
    maxDeliveries: none
    deadLetters: "none"
    dropExpired: true
    maxItems: 1000
    maxBytes: 10GiB
    rate: 100/s
    maxLeased: 20
    keepDone: 1d
    fair: true
    groupMaxLeased: 2
    groupRate: 1/10s
    groupMaxItems: 50
    visibilityTimeout: 0s
schedules:
  nightly:
    cron: "0 3 * * *"
    zone: Europe/Berlin
    queue: shop.mail
    item: "{\"digest\": 1}\n"
    unique: true
    ttl: 1h
    group: "no"
    attributes: {tenant: acme}
  tick:
    every: 5m
    queue: "007"
    itemBase64: "/wA="
    uniqueKey: tick
grants:
  billing:
    "shop.*": [read, push, take, manage]

CREATE TABLE IF NOT EXISTS orders (id BIGINT PRIMARY KEY);

-- order_id is not unique, so that a job that was pushed or booked twice would show.
CREATE TABLE IF NOT EXISTS receipts (order_id BIGINT NOT NULL);

CREATE TABLE IF NOT EXISTS account AS SELECT CAST(0 AS DECIMAL(18)) AS balance;

package com.example.shop;

import org.ftqueue.spring.FtqTemplate;
import org.ftqueue.spring.FtqWorker;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@SpringBootApplication
@RestController
public class Shop {
    private final JdbcTemplate database;
    private final FtqTemplate jobs;

    record Receipt(long orderId, long cents) {}

    Shop(JdbcTemplate database, FtqTemplate jobs) {
        this.database = database;
        this.jobs = jobs;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @PutMapping("/orders/{id}")
    @Transactional
    public void place(@PathVariable long id) {
        if (database.update("INSERT INTO orders SELECT ? WHERE NOT EXISTS (SELECT 1 FROM orders WHERE id = ?)", id, id)
                == 1) {
            jobs.push("receipts", new Receipt(id, 250));
        }
        if (id % 10 == 0) {
            // Rolls back the order and its job.
            throw new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED);
        }
    }

    // A job runs again if the application dies before the acknowledgement. With once, it is still booked once.
    @Transactional
    @FtqWorker(value = "receipts", once = true, parallel = 8, lease = "5s")
    void book(Receipt receipt) {
        database.update("INSERT INTO receipts VALUES (?)", receipt.orderId());
        database.update("UPDATE account SET balance = balance + ?", receipt.cents());
    }

    @GetMapping("/report")
    public String report() {
        return database.queryForObject("""
                SELECT CONCAT((SELECT count(*) FROM orders), ' orders, ', count(*), ' receipts, ',
                    count(DISTINCT id), ' orders with a receipt, ', (SELECT balance FROM account), ' cents')
                FROM receipts LEFT JOIN orders ON id = order_id
                """, String.class) + "\n";
    }
}

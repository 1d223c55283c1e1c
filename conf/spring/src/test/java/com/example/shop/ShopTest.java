package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(properties = "ftqueue.in-memory=true")
class ShopTest {
    @Test
    void onlyAPaidOrderGetsAReceipt(@Autowired Shop shop, @Autowired InMemoryFtq ftq) {
        shop.place(9);
        assertThatThrownBy(() -> shop.place(10)).hasMessageContaining("402");
        assertThat(ftq.texts("receipts")).containsExactly("{\"orderId\":9}");

        ftq.runDueJobs();
        assertThat(shop.report()).startsWith("1 orders, 1 receipts");
    }
}

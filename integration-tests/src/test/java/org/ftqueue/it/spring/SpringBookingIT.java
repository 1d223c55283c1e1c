package org.ftqueue.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.it.install.OutsideBuild;
import org.ftqueue.it.once.BookingRun;
import org.ftqueue.it.once.BookingShop;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shop of {@code conf/spring} books each job once through all faults, and a copy without once does not. */
class SpringBookingIT {
    private static final String ONCE = "once = true, ";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Tag("release")
    void theBalanceIsExactOnPostgres() throws Exception {
        BookingRun.assertExact(build(ONCE), true, directory);
    }

    @Test
    @Tag("hunt")
    void theBalanceIsExactOnMariaDb() throws Exception {
        BookingRun.assertExact(build(ONCE), false, directory);
    }

    @Test
    @Tag("hunt")
    void noJobFailsBehindPgBouncer() throws Exception {
        BookingRun.assertExactBehindPgBouncer(build(ONCE), directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("hunt")
    void theBalanceIsWrongWithoutOnce(boolean postgres) throws Exception {
        BookingRun.assertWrong(build(""), postgres, directory);
    }

    private Shop build(String once) throws Exception {
        Path home = Distribution.ofSystemProperty().home();
        Path project = Files.createDirectories(directory.resolve("conf")).resolve("spring");
        FileTree.copy(home.resolve("conf/spring"), project);
        FileTree.copy(home.resolve("maven"), directory.resolve("maven"));
        Path source = project.resolve("src/main/java/com/example/shop/Shop.java");
        assertThat(Files.readString(source)).containsOnlyOnce(ONCE);
        Files.writeString(source, Files.readString(source).replace(ONCE, once));
        try (OutsideBuild build = new OutsideBuild(directory)) {
            build.maven(project, List.of("-ntp", "-Dmaven.test.skip", "package"));
        }
        return new Shop(project.resolve("target/shop.jar"));
    }

    private record Shop(Path jar) implements BookingShop {
        @Override
        public String queue() {
            return "receipts";
        }

        @Override
        public byte[] job(long number, long cents) {
            return Item.of("{\"orderId\":" + number + ",\"cents\":" + cents + "}");
        }

        @Override
        public String table() {
            return "account";
        }

        @Override
        public ProcessBuilder worker(Database database) {
            String url = database.postgres()
                    ? "jdbc:postgresql://127.0.0.1:" + database.port() + "/postgres?user=postgres"
                    : "jdbc:mariadb://127.0.0.1:" + database.port() + "/shop?user=root";
            return new ProcessBuilder(ShopProcess.command(
                    jar, "--spring.main.web-application-type=none", "--spring.datasource.url=" + url));
        }
    }
}

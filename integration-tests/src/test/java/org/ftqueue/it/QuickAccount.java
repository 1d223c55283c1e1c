package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.PasswordHashing;

/** An account whose password is quickly hashed: with the usual recipe every try takes about a second of a processor. */
final class QuickAccount {
    private static final PasswordRecipe QUICK = new PasswordRecipe(1, new byte[PasswordRecipe.MIN_SALT_BYTES]);

    private QuickAccount() {}

    static void create(FtqClient client, String name, Optional<String> password) {
        Optional<StoredPassword> stored =
                password.map(text -> new StoredPassword(QUICK, PasswordHashing.hash(QUICK, text.toCharArray())));
        assertThat(client.submit(new ChatCommand.CreateAccount(UserName.parse(name), stored))
                        .join()
                        .outcome())
                .isInstanceOf(Outcome.Applied.class);
    }
}

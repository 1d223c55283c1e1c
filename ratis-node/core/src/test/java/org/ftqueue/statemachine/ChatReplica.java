package org.ftqueue.statemachine;

import java.util.Optional;
import org.ftqueue.api.ChatCommand.Acknowledge;
import org.ftqueue.api.ChatCommand.CreateAccount;
import org.ftqueue.api.ChatCommand.LogIn;
import org.ftqueue.api.ChatCommand.Send;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.api.UserName;

/** A replica with the users anna (1) and bert (2). */
public class ChatReplica extends ReplicaRig {
    @SuppressWarnings("this-escape") // No subclass overrides the methods that it calls.
    public ChatReplica() {
        apply(new CreateAccount(UserName.parse("anna"), Optional.empty()));
        apply(new CreateAccount(UserName.parse("bert"), Optional.empty()));
    }

    public LoginId logIn(long account) {
        apply(new LogIn(account, 7, Optional.empty()));
        return new LoginId(account, new Position(index(), 0), 7);
    }

    /** Sends each text to bert, all in one entry. */
    public void sendToBert(LoginId from, String... texts) {
        Send[] sends = new Send[texts.length];
        for (int i = 0; i < texts.length; i++) {
            sends[i] = new Send(from, UserName.parse("bert").key(), texts[i]);
        }
        apply(sends);
    }

    public void acknowledge(LoginId login, long through) {
        apply(new Acknowledge(login, through));
    }
}

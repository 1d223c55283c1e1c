package org.ftqueue.it.check.chat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.chat.ChatOperation.Login;

/** Ways to turn a legal chat history into one that no correct cluster and client can show. */
enum ChatMutation {
    MESSAGE_LOST("lost: "),
    MESSAGE_NOT_SHOWN_TO_THE_LAST_LOGIN("lost: .* which lived to the end"),
    SHOWN_TWICE("shown twice: |order: "),
    TWO_SHOWN_IN_THE_WRONG_ORDER("order: "),
    INVENTED("invented: "),
    WRONG_SENDER("wrong sender: "),
    WRONG_INBOX("wrong inbox: "),
    ANOTHER_ID("one message under two ids: "),
    ONE_ID_FOR_TWO_MESSAGES("one id for two messages: |one message under two ids: "),
    REJECTED_AND_DELIVERED("rejected and delivered: "),
    ACKNOWLEDGED_AND_SHOWN_AGAIN("came again: "),
    FENCED_AND_APPLIED("fenced: "),
    IDS_AGAINST_THE_LOG("(order of ids|real time|client order): "),
    NOT_DRAINED("was not empty at the end");

    private final String reason;

    ChatMutation(String reason) {
        this.reason = reason;
    }

    /** The broken history; empty if the history offers no place for this mutation. */
    Optional<ChatHistory> of(ChatHistory history, SplittableRandom random) {
        return switch (this) {
            case MESSAGE_LOST ->
                one(shownOfKnown(history), random)
                        .map(lost -> without(history, shown -> shown.text().equals(lost.text())));
            case MESSAGE_NOT_SHOWN_TO_THE_LAST_LOGIN ->
                one(shownAgainToLastLogin(history), random).map(missing -> without(history, missing::equals));
            case SHOWN_TWICE -> one(history.shown(), random).map(shown -> withShown(history, shown));
            case TWO_SHOWN_IN_THE_WRONG_ORDER -> twoShownSwapped(history, random);
            case INVENTED ->
                changed(history, random, old -> shown(old, old.login(), old.messageId(), old.sender(), "nobody"));
            case WRONG_SENDER ->
                changed(history, random, old -> shown(old, old.login(), old.messageId(), old.sender() + 1, old.text()));
            case WRONG_INBOX ->
                changed(
                        history,
                        random,
                        old -> shown(old, ofNextAccount(old.login()), old.messageId(), old.sender(), old.text()));
            case ANOTHER_ID ->
                one(shownOfKnown(history), random)
                        .map(old -> replaced(
                                history,
                                old,
                                shown(old, old.login(), old.messageId() + 500, old.sender(), old.text())));
            case ONE_ID_FOR_TWO_MESSAGES ->
                twoSendsToOneAccount(
                        history,
                        random,
                        (first, second) ->
                                withResult(history, second, first.answer().result()));
            case REJECTED_AND_DELIVERED ->
                one(shownOfKnown(history), random)
                        .map(shown ->
                                withResult(history, sendOf(history, shown), new Result.Rejected(Reason.MAILBOX_FULL)));
            case ACKNOWLEDGED_AND_SHOWN_AGAIN ->
                one(shownAfterAcknowledgement(history), random).map(again -> withShown(history, again));
            case FENCED_AND_APPLIED ->
                one(sendsOfEarlierLogins(history), random).map(send -> replaced(history, send));
            case IDS_AGAINST_THE_LOG ->
                twoSendsToOneAccount(
                        history,
                        random,
                        (first, second) -> atPositionOf(atPositionOf(history, first, second), second, first));
            case NOT_DRAINED ->
                one(history.of(ChatOperation.Count.class).toList(), random)
                        .map(count -> withResult(history, count, new Result.Number(1)));
        };
    }

    /** What one line of the verdict must contain, a regular expression. */
    String reason() {
        return reason;
    }

    private static <T> Optional<T> one(List<T> from, SplittableRandom random) {
        return from.isEmpty() ? Optional.empty() : Optional.of(from.get(random.nextInt(from.size())));
    }

    private static List<ChatEvent> appliedSends(ChatHistory history) {
        return history.of(ChatOperation.Send.class).filter(ChatEvent::isApplied).toList();
    }

    private static List<Shown> shownOfKnown(ChatHistory history) {
        return history.shown().stream()
                .filter(shown -> sendOf(history, shown).isApplied())
                .toList();
    }

    private static ChatEvent sendOf(ChatHistory history, Shown shown) {
        return history.of(ChatOperation.Send.class)
                .filter(event -> ((ChatOperation.Send) event.operation()).text().equals(shown.text()))
                .findFirst()
                .orElseThrow();
    }

    private static long recipient(ChatEvent send) {
        return ((ChatOperation.Send) send.operation()).recipient();
    }

    private static Optional<ChatHistory> twoSendsToOneAccount(
            ChatHistory history, SplittableRandom random, BiFunction<ChatEvent, ChatEvent, ChatHistory> change) {
        return one(appliedSends(history), random).flatMap(first -> {
            List<ChatEvent> others = appliedSends(history).stream()
                    .filter(other -> !other.equals(first) && recipient(other) == recipient(first))
                    .toList();
            return one(others, random).map(second -> change.apply(first, second));
        });
    }

    private static Optional<ChatHistory> twoShownSwapped(ChatHistory history, SplittableRandom random) {
        List<Shown> all = new ArrayList<>(history.shown());
        int first = random.nextInt(all.size());
        for (int second = first + 1; second < all.size(); second++) {
            if (all.get(second).client() == all.get(first).client()) {
                Collections.swap(all, first, second);
                return Optional.of(new ChatHistory(history.events(), all));
            }
        }
        return Optional.empty();
    }

    private static List<Shown> shownAgainToLastLogin(ChatHistory history) {
        return shownOfKnown(history).stream()
                .filter(shown -> history.shown().stream()
                        .anyMatch(earlier -> earlier.text().equals(shown.text()) && earlier.at() < shown.at()))
                .filter(shown -> isOfLastLogin(history, shown))
                .toList();
    }

    /** Not of the history: messages as another client would show them to a {@link #laterLogin}. */
    private static List<Shown> shownAfterAcknowledgement(ChatHistory history) {
        return history.shown().stream()
                .flatMap(old -> laterLogin(history, old).stream()
                        .map(login -> new Shown(1_000_000, old.at(), login, old.messageId(), old.sender(), old.text())))
                .toList();
    }

    /** Not of the history: its applied sends, each in the name of the first login of its account, if that had ended. */
    private static List<ChatEvent> sendsOfEarlierLogins(ChatHistory history) {
        List<ChatEvent> fenced = new ArrayList<>();
        for (ChatEvent event : appliedSends(history)) {
            ChatOperation.Send send = (ChatOperation.Send) event.operation();
            Login first =
                    new Login(send.account(), logins(history, send.account()).get(0));
            if (!first.equals(send.login())) {
                ChatOperation late = new ChatOperation.Send(first, send.recipient(), send.text());
                fenced.add(new ChatEvent(event.client(), event.id(), event.invoked(), late, event.ending()));
            }
        }
        return fenced;
    }

    private static Login ofNextAccount(Login login) {
        return new Login(login.account() % RandomChatHistory.ACCOUNTS + 1, login.at());
    }

    private static boolean isOfLastLogin(ChatHistory history, Shown shown) {
        return logins(history, shown.login().account()).stream()
                        .max(Position::compareTo)
                        .orElseThrow()
                        .equals(shown.login().at())
                && history.of(ChatOperation.Acknowledge.class)
                        .filter(event -> !event.isRejected())
                        .map(event -> (ChatOperation.Acknowledge) event.operation())
                        .noneMatch(acknowledge ->
                                acknowledge.account() == shown.login().account()
                                        && !acknowledge.login().equals(shown.login())
                                        && acknowledge.through() >= shown.messageId());
    }

    private static List<Position> logins(ChatHistory history, long account) {
        return history.of(ChatOperation.LogIn.class)
                .filter(event -> event.operation().account() == account)
                .map(event -> event.answer().position())
                .toList();
    }

    /** A login of the same account after an applied acknowledgement of the message. */
    private static Optional<Login> laterLogin(ChatHistory history, Shown shown) {
        long account = shown.login().account();
        return history.of(ChatOperation.Acknowledge.class)
                .filter(event -> event.isApplied() && event.operation().account() == account)
                .filter(event -> ((ChatOperation.Acknowledge) event.operation()).through() >= shown.messageId())
                .flatMap(event -> logins(history, account).stream()
                        .filter(login -> login.compareTo(event.answer().position()) > 0))
                .findFirst()
                .map(at -> new Login(account, at));
    }

    private static Shown shown(Shown old, Login login, long messageId, long sender, String text) {
        return new Shown(old.client(), old.at(), login, messageId, sender, text);
    }

    private static Optional<ChatHistory> changed(
            ChatHistory history, SplittableRandom random, UnaryOperator<Shown> change) {
        return one(history.shown(), random).map(old -> replaced(history, old, change.apply(old)));
    }

    private static ChatHistory replaced(ChatHistory history, Shown old, Shown changed) {
        return new ChatHistory(
                history.events(),
                history.shown().stream()
                        .map(shown -> shown.equals(old) ? changed : shown)
                        .toList());
    }

    private static ChatHistory withShown(ChatHistory history, Shown more) {
        List<Shown> shown = new ArrayList<>(history.shown());
        shown.add(more);
        return new ChatHistory(history.events(), shown);
    }

    private static ChatHistory without(ChatHistory history, Predicate<Shown> lost) {
        return new ChatHistory(
                history.events(), history.shown().stream().filter(lost.negate()).toList());
    }

    private static ChatHistory withResult(ChatHistory history, ChatEvent old, Result result) {
        return answered(history, old, old.answer().position(), result);
    }

    private static ChatHistory atPositionOf(ChatHistory history, ChatEvent old, ChatEvent other) {
        return answered(history, old, other.answer().position(), old.answer().result());
    }

    private static ChatHistory answered(ChatHistory history, ChatEvent old, Position position, Result result) {
        Ending ending = new Ending.Answered(old.answer().returned(), position, result);
        return replaced(history, new ChatEvent(old.client(), old.id(), old.invoked(), old.operation(), ending));
    }

    private static ChatHistory replaced(ChatHistory history, ChatEvent changed) {
        Predicate<ChatEvent> same = event -> event.client() == changed.client() && event.id() == changed.id();
        return new ChatHistory(
                history.events().stream()
                        .map(event -> same.test(event) ? changed : event)
                        .toList(),
                history.shown());
    }
}

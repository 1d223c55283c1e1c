package org.ftqueue.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.it.Browser;
import org.jspecify.annotations.Nullable;

/**
 * The console in a browser, used as a person does: only what is displayed can be clicked or read. Each method waits for its element,
 * and fails with the text of the page if that does not come. Not thread-safe.
 */
final class ConsolePage implements AutoCloseable {
    /** A directory for pictures of each view that {@link #assertFitsEveryWindow} checks. */
    private static final @Nullable String SCREENSHOTS = System.getProperty("ftq.screenshots");

    private static final String HELP = """
            window.faults = [];
            window.hacked = () => faults.push('markup of a user was run');
            for (const kind of ['error', 'unhandledrejection', 'securitypolicyviolation']) {
              addEventListener(kind, event => faults.push(`${kind}: ${event.message ?? event.reason ?? event.blockedURI}`));
            }
            window.consent = true;
            window.clicks = 0;
            addEventListener('click', () => clicks++, true);
            window.confirm = text => { window.question = text; clicks++; return consent; };
            window.requests = 0;
            const send = fetch;
            window.fetch = (...request) => { requests++; return send(...request).finally(() => requests--); };
            window.shown = selector => [...document.querySelectorAll(selector)].filter(each => each.getClientRects().length);
            window.until = async (what, look) => {
              for (const end = Date.now() + 40000; !look(); await new Promise(again => setTimeout(again, 20))) {
                if (Date.now() > end) throw new Error(`no ${what} in: ${document.body.innerText} ${faults}`);
              }
              return look();
            };
            window.find = (selector, text) => until(`${selector} with '${text}'`,
              () => shown(selector).find(each => each.textContent.includes(text)));
            // Returns after the page has handled the new address, if the action leads to one.
            window.settled = async action => {
              const before = location.hash;
              const handled = new Promise(done => addEventListener('hashchange', done, { once: true }));
              action();
              if (location.hash !== before) await handled;
            };
            """;

    private final Browser browser;
    private int pointerX;
    private int pointerY;

    ConsolePage() throws Exception {
        browser = new Browser(HELP);
        browser.acceptAnyCertificate();
    }

    /** Opens the address in a wide, light window. */
    void open(String address) throws Exception {
        browser.display(1200, "light");
        browser.open(address);
    }

    void reload() throws Exception {
        assertNoFault();
        browser.reload();
    }

    /** Presses the browser's back button. */
    void back() throws Exception {
        run("await new Promise(done => { addEventListener('hashchange', done, { once: true }); history.back(); });");
    }

    /** Clicks the link or button with exactly this text. */
    void click(String text) throws Exception {
        click("a, button", text);
    }

    /** Clicks the enabled element with exactly this text that matches the selector. */
    void click(String selector, String text) throws Exception {
        run("""
                const [selector, text] = [%s, %s];
                const element = await until(`${selector} '${text}' to click`,
                  () => shown(selector).find(each => each.textContent === text && !each.disabled));
                element.focus();
                await settled(() => element.click());
                """.formatted(quoted(selector), quoted(text)));
    }

    /** Clicks a button that loads the page again. */
    void clickForNewPage(String text) throws Exception {
        await("button", text);
        assertNoFault();
        browser.loadBy("shown('button').find(each => each.textContent === " + quoted(text) + ").click();");
    }

    /** Chooses a text file in a file field. */
    void choose(String selector, Path file) throws Exception {
        run("""
                const [field, chosen] = [await find(%s, ''), new DataTransfer()];
                chosen.items.add(new File([%s], 'chosen'));
                field.files = chosen.files;
                field.dispatchEvent(new Event('change'));
                """.formatted(quoted(selector), quoted(Files.readString(file))));
    }

    /** Unticks "Live", so that the page keeps what it shows. */
    void stopUpdates() throws Exception {
        click("#live", "");
    }

    /** Waits until the node has answered all that the page has asked. */
    void awaitNoRequest() throws Exception {
        run("await until('end of the requests', () => !requests);");
    }

    /** Scrolls to an element, and moves the mouse to its middle. */
    void pointAt(String selector) throws Exception {
        List<?> point = (List<?>) run("""
                const element = await find(%s, '');
                element.scrollIntoView({ block: 'center' });
                const { x, y, width, height } = element.getBoundingClientRect();
                return [x + width / 2, y + height / 2].map(Math.round);
                """.formatted(quoted(selector)));
        pointerX = (Integer) point.get(0);
        pointerY = (Integer) point.get(1);
        browser.mouse("mouseMoved", pointerX, pointerY);
    }

    /** Clicks whatever is under the mouse now. */
    void pressMouse() throws Exception {
        browser.mouse("mousePressed", pointerX, pointerY);
        browser.mouse("mouseReleased", pointerX, pointerY);
    }

    /** Returns the key of the row under the mouse. */
    Object pointedRow() throws Exception {
        return run("return String(document.elementFromPoint(%d, %d).closest('tr')?.dataset.key);"
                .formatted(pointerX, pointerY));
    }

    /** Waits until no element that matches the selector is displayed. */
    void awaitNone(String selector) throws Exception {
        run("await until('end of ' + %1$s, () => !shown(%1$s).length);".formatted(quoted(selector)));
    }

    /** Returns the clicks since the page was loaded. The answer to a question is a click too. */
    int clicks() throws Exception {
        return (Integer) run("return clicks;");
    }

    /** Ticks the checkbox of an item in the list. */
    void select(Object id) throws Exception {
        click("input[aria-label='Select " + id + "']", "");
    }

    /** Replaces the text of a field, and presses Enter. */
    void enter(String selector, String text) throws Exception {
        run("""
                const field = await find(%s, '');
                field.value = %s;
                field.dispatchEvent(new Event('input'));
                await settled(() => field.form?.requestSubmit());
                """.formatted(quoted(selector), quoted(text)));
    }

    /** Waits until an element that matches the selector contains the text, and returns all its text. */
    String await(String selector, String text) throws Exception {
        return (String) run("return (await find(" + quoted(selector) + ", " + quoted(text) + ")).textContent;");
    }

    /** Returns the texts of the elements that match the selector now. */
    List<String> texts(String selector) throws Exception {
        List<?> texts = (List<?>) run("return shown(" + quoted(selector) + ").map(each => each.textContent);");
        return texts.stream().map(String.class::cast).toList();
    }

    /** Runs statements in the page, and returns their result. */
    Object run(String statements) throws Exception {
        return browser.run(statements);
    }

    /** Checks the view in a wide and a narrow window, light and dark: it needs no scrolling sideways, and follows the scheme. */
    void assertFitsEveryWindow(String view) throws Exception {
        for (int width : List.of(360, 1200)) {
            for (String scheme : List.of("dark", "light")) {
                String name = view + "-" + width + "-" + scheme;
                browser.display(width, scheme);
                if (SCREENSHOTS != null) {
                    browser.screenshot(
                            Files.createDirectories(Path.of(SCREENSHOTS)).resolve(name + ".png"));
                }
                assertThat(run("""
                        const page = document.documentElement;
                        const red = Number(getComputedStyle(document.body).backgroundColor.match(/[0-9]+/)[0]);
                        return [Math.max(0, page.scrollWidth - page.clientWidth), red < 128 ? 'dark' : 'light'];
                        """)).as(name).isEqualTo(List.of(0, scheme));
            }
        }
    }

    /** Checks that no script has failed, that no markup of a user has run, and that nothing broke the security policy. */
    void assertNoFault() throws Exception {
        assertThat(run("return faults;")).isEqualTo(List.of());
    }

    private static String quoted(String text) {
        return "\"" + Browser.escaped(text) + "\"";
    }

    @Override
    public void close() throws IOException {
        browser.close();
    }
}

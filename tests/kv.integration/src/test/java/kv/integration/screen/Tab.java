package kv.integration.screen;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/// A tab that records errors and requests to other hosts. Its methods wait for their elements.
public final class Tab {

    private final Page page;
    private final List<String> problems = new ArrayList<>();
    private String site = "";

    Tab(Page page) {
        this.page = page;
        page.onPageError(problems::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                problems.add(message.text());
            }
        });
        page.onRequest(request -> {
            if (!request.url().startsWith(site)) {
                problems.add("request to " + request.url());
            }
        });
    }

    /// Playwright's page, for everything else.
    public Page page() {
        return page;
    }

    /// Loads a page. From now on, requests may go to its host and port only.
    public void open(URI url) {
        page.navigate("about:blank");
        site = url.resolve("/").toString();
        page.navigate(url.toString());
    }

    /// Leaves the page, and returns the problems since the last call.
    public List<String> leave() {
        page.navigate("about:blank");
        List<String> found = List.copyOf(problems);
        problems.clear();
        return found;
    }

    /// Clicks the button with this name.
    public void click(String name) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }

    /// Fills a field.
    public void fill(String selector, String text) {
        page.locator(selector).fill(text);
    }

    /// Replaces the text in the editor of values.
    public void fillEditor(String text) {
        fillEditor("#editor", text);
    }

    /// Replaces the text of the editor in a part of the page, as a paste does.
    public void fillEditor(String selector, String text) {
        page.locator(selector + " .edited").click();
        page.keyboard().press("ControlOrMeta+a");
        page.keyboard().insertText(text);
    }

    /// Fills a field and presses Enter.
    public void enter(String selector, String text) {
        fill(selector, text);
        page.keyboard().press("Enter");
    }

    /// Waits until a visible element contains a text.
    public void shows(String selector, String text) {
        assertThat(page.locator(selector + ":visible")).containsText(text);
    }

    /// Asserts that the page needs no horizontal scrolling on a phone and on a laptop, and that it
    /// follows the colour scheme. What axe-core finds in either scheme counts as a problem.
    public void assertAdapts() {
        assertAdapts(390, ColorScheme.DARK);
        assertAdapts(1280, ColorScheme.LIGHT);
    }

    private void assertAdapts(int width, ColorScheme scheme) {
        page.setViewportSize(width, 800);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        assertEquals(List.of(width, scheme == ColorScheme.DARK), page.evaluate("""
                [document.documentElement.scrollWidth,
                 getComputedStyle(document.body).backgroundColor.match(/[0-9]+/)[0] < 128]"""));
        Axe.violations(page).forEach(found -> problems.add(scheme + ": " + found));
    }
}

package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.providers.EmbeddedResourceAxeProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.OperationNotSupportedException;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.Select;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Drives the admin console in a headless Chromium, as an operator would. */
final class Browser implements AutoCloseable {

  private static final Path SCREENSHOTS = Path.of("target", "screenshots");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_TAB_PRESSES = 60;

  /** A plan's dialog comes from the server. Other confirmations are part of the page. */
  private static final By CONFIRM_BUTTON =
      By.cssSelector("dialog.plan .primary, .ui-confirmdialog-yes");

  /**
   * Finds the control that expands a hidden element. The script returns null until the page has
   * loaded, because the page expands some sections by itself.
   */
  private static final String FIND_EXPANDER_SCRIPT =
      """
      const expanderOf = hidden => {
        const opener = hidden.closest('details:not([open])')?.querySelector('summary')
          ?? document.querySelector(`.toolbar [aria-controls="${hidden.closest('.panel:not(.shown)')?.id}"]`);
        return hidden.closest('nav')?.checkVisibility() === false ? document.querySelector('button.menu')
          : opener && !opener.checkVisibility() ? expanderOf(opener) : opener;
      };
      return document.readyState === 'complete' ? expanderOf(arguments[0]) : null;""";

  private static final String AXE_SCRIPT = loadAxeScript();

  private static final String VIOLATIONS_SCRIPT =
      """
      const [done] = arguments;
      const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
      axe.run({runOnly: rules, resultTypes: ['violations']}).then(
        results => done(results.violations
          .map(rule => rule.help + ': ' + rule.nodes.map(node => node.html).join(', '))),
        error => done([String(error)]));""";

  private static final String WATCH_SCRIPT =
      """
      const selector = arguments[0];
      window.wasSeen = false;
      new MutationObserver(() => window.wasSeen ||= document.querySelector(selector) !== null)
        .observe(document.body, {subtree: true, childList: true, attributes: true});""";

  private final ChromeDriver driver;
  private final URI consoleUri;
  private int clicks;

  /** Starts a browser without a session. */
  Browser(URI consoleUri) {
    this.consoleUri = consoleUri;
    ChromeOptions options = new ChromeOptions();
    options.setBinary(System.getProperty("justonce.test.chromium", "/usr/bin/chromium"));
    options.addArguments(
        "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--window-size=1280,900");
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(
                Path.of(System.getProperty("justonce.test.chromedriver", "/usr/bin/chromedriver"))
                    .toFile())
            .build();
    this.driver = new ChromeDriver(service, options);
  }

  private static String loadAxeScript() {
    try {
      return new EmbeddedResourceAxeProvider().getScript();
    } catch (IOException | OperationNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Opens a page below /admin/ and waits until it has loaded. */
  void open(String page) {
    driver.get(consoleUri.resolve("/admin/" + page).toString());
  }

  /** Opens a page of any site and waits until it has loaded. */
  void visit(URI page) {
    driver.get(page.toString());
  }

  void goBack() {
    driver.navigate().back();
  }

  String title() {
    return driver.getTitle();
  }

  String text() {
    return driver.findElement(By.tagName("body")).getText();
  }

  /** Replaces the content of the field with this label by typing. */
  void type(String label, String text) {
    WebElement input = field(label);
    input.clear();
    input.sendKeys(text);
  }

  String fieldValue(String label) {
    return field(label).getDomProperty("value");
  }

  /** Sets the value of a field that is picked and not typed, such as a date. */
  void setFieldValue(String label, String value) {
    driver.executeScript("arguments[0].value = arguments[1]", field(label), value);
  }

  void chooseFile(String label, Path file) {
    field(label).sendKeys(file.toAbsolutePath().toString());
  }

  /** Picks an option of the select with this label. */
  void choose(String label, String option) {
    new Select(field(label)).selectByVisibleText(option);
  }

  /** Clicks the checkbox whose label starts with this text. */
  void tick(String label) {
    click(field(label));
  }

  /** Finds a field by its exact label or, failing that, by a prefix of its label. */
  private WebElement field(String label) {
    String field = "//*[@id = //label[%1$s]/@for] | //label[%1$s]/input";
    return find(
        By.xpath(field.formatted("normalize-space(.) = \"" + label + "\"")),
        By.xpath(field.formatted("starts-with(normalize-space(.), \"" + label + "\")")));
  }

  /** Pastes the text into the search box, and presses Enter. */
  void search(String text) {
    type("Search", text + Keys.ENTER);
  }

  /** Presses keys, wherever the focus is. */
  void pressKeys(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Presses Tab until the named element has the focus, and asserts a visible focus ring. */
  void tabTo(String name) {
    for (int i = 0;
        i < MAX_TAB_PRESSES && !driver.switchTo().activeElement().getAccessibleName().equals(name);
        i++) {
      pressKeys(Keys.TAB);
    }
    WebElement focus = driver.switchTo().activeElement();
    assertThat(focus.getAccessibleName()).isEqualTo(name);
    assertThat(focus.getCssValue("outline-style")).as("focus ring of " + name).isEqualTo("solid");
  }

  void press(String button) {
    click(find(button(button)));
  }

  void doubleClick(String button) {
    new Actions(driver).doubleClick(find(button(button))).perform();
  }

  /** Presses Filter and waits for the new page, because the old page may also satisfy the test. */
  void applyFilter() {
    pressAndAwaitPage("Apply filter");
  }

  private void pressAndAwaitPage(String button) {
    WebElement element = find(button(button));
    driver.executeScript("window.isOldPage = true");
    click(element);
    awaitTrue("!window.isOldPage && document.readyState === 'complete'");
  }

  /** Runs the action and waits until an element has matched the selector, however briefly. */
  void awaitAppearance(String selector, Runnable action) {
    driver.executeScript(WATCH_SCRIPT, selector);
    action.run();
    awaitTrue("window.wasSeen");
  }

  private WebDriverWait newWait() {
    return new WebDriverWait(driver, TIMEOUT, POLL_INTERVAL);
  }

  private void awaitTrue(String expression) {
    newWait()
        .ignoring(WebDriverException.class)
        .until(any -> (Boolean) driver.executeScript("return " + expression));
  }

  /** Presses a button whose plan needs a second person, and confirms the request. */
  void pressAndRequestApproval(String button) {
    press(button);
    WebElement confirmButton = awaitConfirmation();
    assertThat(confirmButton.getText()).isEqualTo("Request approval");
    click(confirmButton);
  }

  /** Presses a button, then the button with the same label in the confirmation dialog. */
  void pressAndConfirm(String button) {
    press(button);
    WebElement confirmButton = awaitConfirmation();
    assertThat(confirmButton.getText()).isEqualTo(button);
    click(confirmButton);
  }

  /** Presses a button, and asserts that the next page has this error and no dialog. */
  void pressForRejection(String button, String error) {
    pressAndAwaitPage(button);
    assertThat(text()).contains(error);
    assertThat(hasElement("dialog")).isFalse();
  }

  /** Presses a button and returns the message of its confirmation dialog, in one line. */
  String openConfirmation(String button) {
    press(button);
    awaitConfirmation();
    return find(By.cssSelector("#plan-text, .ui-confirm-dialog-message"))
        .getText()
        .replace('\n', ' ');
  }

  /** Waits until the confirmation dialog has faded out. */
  void awaitConfirmationClosed() {
    awaitTrue("!document.querySelector('.ui-widget-overlay, dialog')");
  }

  /** Waits until the confirmation dialog has stopped moving, and returns its confirm button. */
  WebElement awaitConfirmation() {
    WebElement confirmButton = find(CONFIRM_BUTTON);
    AtomicReference<Rectangle> before = new AtomicReference<>();
    newWait()
        .until(any -> confirmButton.getRect().equals(before.getAndSet(confirmButton.getRect())));
    return confirmButton;
  }

  /**
   * Presses a button while the Reason field is empty. Asserts that the field gets the focus and
   * that no confirmation dialog opens.
   */
  void pressWithoutReason(String button) {
    press(button);
    assertThat(driver.switchTo().activeElement().getAccessibleName()).startsWith("Reason");
    assertThat(driver.findElement(By.className("ui-confirmdialog-yes")).isDisplayed()).isFalse();
  }

  private static By button(String label) {
    return By.xpath(
        "//button[normalize-space(.) = '" + label + "'][not(@aria-controls) or @class = 'menu']");
  }

  private void click(WebElement element) {
    element.click();
    clicks++;
  }

  /** Returns the number of clicks since the previous call, and resets the count. */
  int takeClickCount() {
    int count = clicks;
    clicks = 0;
    return count;
  }

  /** Returns the first match of the regular expression in the page's text. */
  String firstMatch(String regex) {
    Matcher found = Pattern.compile(regex).matcher(text());
    assertThat(found.find()).as(text()).isTrue();
    return found.group();
  }

  String url() {
    return driver.getCurrentUrl();
  }

  String pageSource() {
    return driver.getPageSource();
  }

  /** Returns an attribute of the first element that matches the selector. */
  String attribute(String selector, String name) {
    return (String)
        driver.executeScript(
            "return document.querySelector(arguments[0]).getAttribute(arguments[1])",
            selector,
            name);
  }

  /** Returns the text of each visible element that matches the selector. */
  List<String> texts(String selector) {
    return driver.findElements(By.cssSelector(selector)).stream()
        .filter(WebElement::isDisplayed)
        .map(element -> element.getText().replace('\n', ' '))
        .toList();
  }

  /** Returns where on the page each element that matches the selector is. */
  List<Rectangle> boxes(String selector) {
    return driver.findElements(By.cssSelector(selector)).stream().map(WebElement::getRect).toList();
  }

  /** Clicks the first element that matches the selector. */
  void clickOn(String selector) {
    click(find(By.cssSelector(selector)));
  }

  boolean hasElement(String selector) {
    return !driver.findElements(By.cssSelector(selector)).isEmpty();
  }

  /** Clicks a menu link while the page's auto-refresh request is in flight. */
  void followLinkDuringRefresh(String page) {
    awaitTrue("!!PrimeFaces.getWidgetById('live:poll')");
    driver.executeScript(
        "PrimeFaces.getWidgetById('live:poll').cfg.fn(); arguments[0].click()",
        find(By.cssSelector("nav a[href='" + page + "']")));
  }

  void reload() {
    driver.navigate().refresh();
  }

  /** Follows the link with this text or title. The title of a shortened id is the full id. */
  void follow(String link) {
    follow(By.xpath("//a[normalize-space(.) = \"%1$s\" or @title = \"%1$s\"]".formatted(link)));
  }

  /** Follows the first link with these words in its text. */
  void followLinkContaining(String words) {
    follow(By.xpath("//main//a[contains(., \"" + words + "\")]"));
  }

  /** Retries, because an auto-refresh may replace the link between the lookup and the click. */
  private void follow(By link) {
    newWait()
        .ignoring(StaleElementReferenceException.class)
        .until(
            any -> {
              click(find(link));
              return true;
            });
  }

  /** Waits for a visible element of the first matching locator, expanding hidden sections. */
  private WebElement find(By... locators) {
    return newWait()
        .withMessage(
            () ->
                "%s at %s after %d clicks in: %s"
                    .formatted(locators[0], driver.getCurrentUrl(), clicks, text()))
        .ignoring(WebDriverException.class)
        .until(
            any ->
                Stream.of(locators)
                    .map(driver::findElements)
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .map(this::firstVisibleOrExpand)
                    .orElse(null));
  }

  private WebElement firstVisibleOrExpand(List<WebElement> found) {
    Optional<WebElement> visible = found.stream().filter(WebElement::isDisplayed).findFirst();
    if (visible.isEmpty()
        && driver.executeScript(FIND_EXPANDER_SCRIPT, found.get(0))
            instanceof WebElement expander) {
      click(expander);
    }
    return visible.orElse(null);
  }

  /** Waits until the page shows the text, ignoring the errors caused by page loads in between. */
  void awaitText(String text) {
    newWait()
        .ignoring(WebDriverException.class)
        .until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
  }

  /** Waits until the page has a status badge with this text. */
  void awaitStatusBadge(String state) {
    String badge = "//span[starts-with(@class, 'state ')][normalize-space(.) = '" + state + "']";
    newWait()
        .ignoring(WebDriverException.class)
        .until(ExpectedConditions.presenceOfElementLocated(By.xpath(badge)));
  }

  void setWidth(int pixels) {
    setSize(pixels, 900);
  }

  void setSize(int widthPixels, int heightPixels) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width", widthPixels, "height", heightPixels, "deviceScaleFactor", 1, "mobile", false));
    driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
  }

  void hideScrollbars() {
    driver.executeCdpCommand("Emulation.setScrollbarsHidden", Map.of("hidden", true));
  }

  boolean isWiderThanItsWindow() {
    return (Boolean)
        driver.executeScript(
            "return document.documentElement.scrollWidth > document.documentElement.clientWidth");
  }

  void deleteCookies() {
    driver.manage().deleteAllCookies();
  }

  String cookie(String name) {
    return driver.manage().getCookieNamed(name) == null
        ? null
        : driver.manage().getCookieNamed(name).getValue();
  }

  /** Emulates the preferred colour scheme, {@code light} or {@code dark}. */
  void setColorScheme(String scheme) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** Returns the entries of the browser's log, such as a blocked script or style. */
  List<String> logEntries() {
    return driver.manage().logs().get("browser").getAll().stream().map(Object::toString).toList();
  }

  /** Asserts that axe finds no violation of WCAG 2.2 A or AA, or of its own best practices. */
  void assertAccessible() {
    if (!Boolean.TRUE.equals(driver.executeScript("return 'axe' in window"))) {
      driver.executeScript(AXE_SCRIPT);
    }
    assertThat((List<?>) driver.executeAsyncScript(VIOLATIONS_SCRIPT))
        .as(driver.getCurrentUrl())
        .isEmpty();
  }

  /** Saves a screenshot to {@code target/screenshots}, and returns its file. */
  Path screenshot(String name) {
    driver.executeAsyncScript("document.fonts.ready.then(() => arguments[0]())");
    try {
      Files.createDirectories(SCREENSHOTS);
      return Files.write(
          SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Asserts that the page is accessible in light and dark mode, and needs no horizontal scrolling
   * on a phone, at 200 % zoom or on a large screen. Also saves screenshots.
   */
  void assertAccessibleAndResponsive(String page) {
    assertAccessible();
    String name = page.isEmpty() ? "start" : page.replaceAll("\\.xhtml.*", "");
    screenshot(name);
    for (int pixels : List.of(1920, 1130, 900, 640, 360)) {
      setWidth(pixels);
      assertThat(isWiderThanItsWindow()).as("%s at %d pixels", page, pixels).isFalse();
    }
    setColorScheme("dark");
    assertAccessible();
    screenshot(name + "-360");
    setColorScheme("light");
    setWidth(1280);
  }

  @Override
  public void close() {
    driver.quit();
  }
}

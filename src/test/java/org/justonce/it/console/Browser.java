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
import org.openqa.selenium.support.ui.WebDriverWait;

/** An operator at a real Chromium without a screen. */
final class Browser implements AutoCloseable {

  private static final Path SCREENSHOTS = Path.of("target", "screenshots");
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int MOST_TABS = 60;

  /** What a reader clicks to see an element, once the page has unfolded what it does by itself. */
  private static final String FOLD =
      """
      const [hidden] = arguments;
      return document.readyState !== 'complete' ? null
        : hidden.closest('details:not([open])')?.querySelector('summary')
          ?? document.querySelector(`.toolbar [aria-controls="${hidden.closest('.panel:not(.shown)')?.id}"]`)
          ?? (hidden.closest('nav:not(.shown)') && document.querySelector('button.menu'));""";

  private static final String AXE = axe();

  private static final String BROKEN =
      """
      const [done] = arguments;
      const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
      axe.run({runOnly: rules, resultTypes: ['violations']}).then(
        results => done(results.violations
          .map(rule => rule.help + ': ' + rule.nodes.map(node => node.html).join(', '))),
        error => done([String(error)]));""";

  private static final String WATCH =
      """
      const selector = arguments[0];
      window.wasSeen = false;
      new MutationObserver(() => window.wasSeen ||= document.querySelector(selector) !== null)
        .observe(document.body, {subtree: true, childList: true, attributes: true});""";

  private final ChromeDriver driver;
  private final URI console;
  private int clicks;

  /** A new browser, which knows no session. */
  Browser(URI console) {
    this.console = console;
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

  private static String axe() {
    try {
      return new EmbeddedResourceAxeProvider().getScript();
    } catch (IOException | OperationNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Opens a page of the console and waits until it is there. */
  void open(String page) {
    driver.get(console.resolve("/admin/" + page).toString());
  }

  String title() {
    return driver.getTitle();
  }

  String text() {
    return driver.findElement(By.tagName("body")).getText();
  }

  /** Types into the field with this label, in place of what is there. */
  void type(String label, String text) {
    WebElement input = field(label);
    input.clear();
    input.sendKeys(text);
  }

  /** What stands in the field with this label. */
  String typed(String label) {
    return field(label).getDomProperty("value");
  }

  /** Sets the value of a field that is picked and not typed, such as a date. */
  void set(String label, String value) {
    driver.executeScript("arguments[0].value = arguments[1]", field(label), value);
  }

  /** Chooses a file for the field with this label. */
  void choose(String label, Path file) {
    field(label).sendKeys(file.toAbsolutePath().toString());
  }

  /** Chooses the box whose label begins so. */
  void tick(String label) {
    click(field(label));
  }

  /** By its whole label, else by the beginning of one. */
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
  void keys(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** Presses Tab until what has this name has the focus, and a ring that shows it. */
  void tabTo(String name) {
    for (int i = 0;
        i < MOST_TABS && !driver.switchTo().activeElement().getAccessibleName().equals(name);
        i++) {
      keys(Keys.TAB);
    }
    WebElement focus = driver.switchTo().activeElement();
    assertThat(focus.getAccessibleName()).isEqualTo(name);
    assertThat(focus.getCssValue("outline-style")).as("the ring of " + name).isEqualTo("solid");
  }

  void press(String button) {
    click(find(button(button)));
  }

  /** Waits for the filtered page: the one before may show all that a test looks for, too. */
  void filter() {
    driver.executeScript("window.isUnfiltered = true");
    press("Filter");
    awaitTrue("!window.isUnfiltered && document.readyState === 'complete'");
  }

  /** Waits until the action has shown something, for however short a time. */
  void awaitGlimpse(String selector, Runnable action) {
    driver.executeScript(WATCH, selector);
    action.run();
    awaitTrue("window.wasSeen");
  }

  private void awaitTrue(String expression) {
    new WebDriverWait(driver, PATIENCE, LOOK)
        .ignoring(WebDriverException.class)
        .until(any -> (Boolean) driver.executeScript("return " + expression));
  }

  /** Presses a button that asks, and the same one in the question. */
  void pressAndConfirm(String button) {
    press(button);
    WebElement yes = awaitQuestion();
    assertThat(yes.getText()).isEqualTo(button);
    click(yes);
  }

  /** Presses a button that asks; what it asks. */
  String question(String button) {
    press(button);
    awaitQuestion();
    return driver.findElement(By.className("ui-confirm-dialog-message")).getText();
  }

  /** Waits until a question that was answered has faded out. */
  void awaitNoQuestion() {
    awaitTrue("!document.querySelector('.ui-widget-overlay')");
  }

  /** Waits until a question has found its place; its button that says yes. */
  WebElement awaitQuestion() {
    WebElement yes = find(By.className("ui-confirmdialog-yes"));
    AtomicReference<Rectangle> before = new AtomicReference<>();
    new WebDriverWait(driver, PATIENCE, LOOK)
        .until(any -> yes.getRect().equals(before.getAndSet(yes.getRect())));
    return yes;
  }

  /**
   * Presses a button whose form has no reason yet: that field gets the focus, and nothing is asked.
   */
  void pressWithoutReason(String button) {
    press(button);
    assertThat(driver.switchTo().activeElement().getAccessibleName()).startsWith("Reason");
    assertThat(driver.findElement(By.className("ui-confirmdialog-yes")).isDisplayed()).isFalse();
  }

  private static By button(String label) {
    return By.xpath(
        "//button[normalize-space(.) = '" + label + "'][not(parent::*[@class = 'toolbar'])]");
  }

  private void click(WebElement element) {
    element.click();
    clicks++;
  }

  /** How often it was clicked since this was last asked; what is typed does not count. */
  int clicks() {
    int counted = clicks;
    clicks = 0;
    return counted;
  }

  /** The first text of the page that has this form. */
  String code(String form) {
    Matcher found = Pattern.compile(form).matcher(text());
    assertThat(found.find()).as(text()).isTrue();
    return found.group();
  }

  /** The address of the page. */
  String place() {
    return driver.getCurrentUrl();
  }

  /** What the page is made of. */
  String source() {
    return driver.getPageSource();
  }

  /** Of the first element that the selector finds. */
  String attribute(String selector, String name) {
    return (String)
        driver.executeScript(
            "return document.querySelector(arguments[0]).getAttribute(arguments[1])",
            selector,
            name);
  }

  boolean has(String selector) {
    return !driver.findElements(By.cssSelector(selector)).isEmpty();
  }

  /** Clicks a link of the menu while an update of the page is under way. */
  void followDuringAnUpdate(String page) {
    awaitTrue("!!PrimeFaces.getWidgetById('live:poll')");
    driver.executeScript(
        "PrimeFaces.getWidgetById('live:poll').cfg.fn(); arguments[0].click()",
        find(By.cssSelector("nav a[href='" + page + "']")));
  }

  void reload() {
    driver.navigate().refresh();
  }

  /** Follows the link with this text, or to the thing with this whole id. */
  void follow(String link) {
    follow(By.xpath("//a[normalize-space(.) = \"%1$s\" or @title = \"%1$s\"]".formatted(link)));
  }

  /** Follows the first link with these words in its text. */
  void followPart(String words) {
    follow(By.xpath("//main//a[contains(., \"" + words + "\")]"));
  }

  /** A page that refreshes itself may replace the link between the look and the click. */
  private void follow(By link) {
    new WebDriverWait(driver, PATIENCE, LOOK)
        .ignoring(StaleElementReferenceException.class)
        .until(
            any -> {
              click(find(link));
              return true;
            });
  }

  /**
   * What can be used now or soon, in the first of the places that has something; unfolded if need
   * be.
   */
  private WebElement find(By... places) {
    return new WebDriverWait(driver, PATIENCE, LOOK)
        .withMessage(
            () ->
                "%s at %s after %d clicks in: %s"
                    .formatted(places[0], driver.getCurrentUrl(), clicks, text()))
        .ignoring(WebDriverException.class)
        .until(
            any ->
                Stream.of(places)
                    .map(driver::findElements)
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .map(this::shown)
                    .orElse(null));
  }

  private WebElement shown(List<WebElement> found) {
    Optional<WebElement> shown = found.stream().filter(WebElement::isDisplayed).findFirst();
    if (shown.isEmpty() && driver.executeScript(FOLD, found.get(0)) instanceof WebElement fold) {
      click(fold);
    }
    return shown.orElse(null);
  }

  /** However often the page is replaced meanwhile, which may break a look at it off. */
  void awaitText(String text) {
    new WebDriverWait(driver, PATIENCE, LOOK)
        .ignoring(WebDriverException.class)
        .until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
  }

  /** Waits until something is shown to be in this state. */
  void awaitState(String state) {
    new WebDriverWait(driver, PATIENCE, LOOK)
        .ignoring(WebDriverException.class)
        .until(
            ExpectedConditions.presenceOfElementLocated(
                By.xpath(
                    "//span[starts-with(@class, 'state ')][normalize-space(.) = '"
                        + state
                        + "']")));
  }

  void width(int pixels) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", pixels, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
  }

  /** Whether the page has to be moved sideways to be read. */
  boolean isWiderThanItsWindow() {
    return (Boolean)
        driver.executeScript(
            "return document.documentElement.scrollWidth > document.documentElement.clientWidth");
  }

  /** Nothing is left of who was logged in. */
  void forget() {
    driver.manage().deleteAllCookies();
  }

  String cookie(String name) {
    return driver.manage().getCookieNamed(name) == null
        ? null
        : driver.manage().getCookieNamed(name).getValue();
  }

  /** From now on the operator prefers this scheme of colours, {@code light} or {@code dark}. */
  void prefer(String scheme) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** What the browser has complained of: a script or a style that was refused, for example. */
  List<String> complaints() {
    return driver.manage().logs().get("browser").getAll().stream().map(Object::toString).toList();
  }

  /**
   * No rule of WCAG 2.2 A and AA that a machine can check is broken, nor one of its best practices.
   */
  void assertAccessible() {
    if (!Boolean.TRUE.equals(driver.executeScript("return 'axe' in window"))) {
      driver.executeScript(AXE);
    }
    assertThat((List<?>) driver.executeAsyncScript(BROKEN)).as(driver.getCurrentUrl()).isEmpty();
  }

  /** Keeps what is seen now, for people who look at the build. */
  void screenshot(String name) {
    try {
      Files.createDirectories(SCREENSHOTS);
      Files.write(SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Accessible, light and dark, and no wider than its window, from a telephone over a zoom of 200 %
   * to a large screen; leaves pictures.
   */
  void assertServesEverybody(String page) {
    assertAccessible();
    String name = page.isEmpty() ? "start" : page.replaceAll("\\.xhtml.*", "");
    screenshot(name);
    for (int pixels : List.of(1920, 1130, 900, 640, 360)) {
      width(pixels);
      assertThat(isWiderThanItsWindow()).as("%s at %d pixels", page, pixels).isFalse();
    }
    prefer("dark");
    assertAccessible();
    screenshot(name + "-360");
    prefer("light");
    width(1280);
  }

  @Override
  public void close() {
    driver.quit();
  }
}

package org.justonce.it;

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
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.OperationNotSupportedException;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.WebDriverWait;

/** An operator at a real Chromium without a screen. */
final class Browser implements AutoCloseable {

  private static final Path SCREENSHOTS = Path.of("target", "screenshots");
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String AXE = axe();

  private static final String BROKEN_SERIOUSLY =
      """
      const [done] = arguments;
      const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'];
      axe.run({runOnly: rules, resultTypes: ['violations']}).then(
        results => done(results.violations
          .filter(rule => ['serious', 'critical'].includes(rule.impact))
          .map(rule => rule.help + ': ' + rule.nodes.map(node => node.html).join(', '))),
        error => done([String(error)]));""";

  private final ChromeDriver driver;
  private final URI console;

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
    String field =
        find(By.xpath("//label[contains(normalize-space(.), '" + label + "')]"))
            .getDomAttribute("for");
    WebElement input = find(By.id(field));
    input.clear();
    input.sendKeys(text);
  }

  /** Sets the value of a field that is picked and not typed, such as a date. */
  void set(String label, String value) {
    String field =
        find(By.xpath("//label[contains(normalize-space(.), '" + label + "')]"))
            .getDomAttribute("for");
    driver.executeScript("arguments[0].value = arguments[1]", find(By.id(field)), value);
  }

  /** Chooses a file for the field with this label. */
  void choose(String label, Path file) {
    String field =
        find(By.xpath("//label[normalize-space(.) = '" + label + "']")).getDomAttribute("for");
    find(By.id(field)).sendKeys(file.toAbsolutePath().toString());
  }

  void press(String button) {
    find(button(button)).click();
  }

  /** Presses a button that asks, and the same one in the question when that has found its place. */
  void pressAndConfirm(String button) {
    press(button);
    WebElement yes = find(By.className("ui-confirmdialog-yes"));
    AtomicReference<Rectangle> before = new AtomicReference<>();
    new WebDriverWait(driver, PATIENCE)
        .until(any -> yes.getRect().equals(before.getAndSet(yes.getRect())));
    assertThat(yes.getText()).isEqualTo(button);
    yes.click();
  }

  private static By button(String label) {
    return By.xpath("//button[normalize-space(.) = '" + label + "']");
  }

  /** Chooses the box whose label begins so. */
  void tick(String label) {
    String box =
        find(By.xpath("//label[starts-with(normalize-space(.), '" + label + "')]"))
            .getDomAttribute("for");
    find(By.id(box)).click();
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
    return driver.findElement(By.cssSelector(selector)).getDomAttribute(name);
  }

  boolean has(String selector) {
    return !driver.findElements(By.cssSelector(selector)).isEmpty();
  }

  void reload() {
    driver.navigate().refresh();
  }

  void follow(String link) {
    find(By.linkText(link)).click();
  }

  /** What can be used now or soon. */
  private WebElement find(By place) {
    return new WebDriverWait(driver, PATIENCE)
        .until(ExpectedConditions.elementToBeClickable(place));
  }

  /** However often the page is replaced meanwhile, which may break a look at it off. */
  void awaitText(String text) {
    new WebDriverWait(driver, PATIENCE)
        .ignoring(WebDriverException.class)
        .until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
  }

  /** Waits until something is shown to be in this state. */
  void awaitState(String state) {
    new WebDriverWait(driver, PATIENCE)
        .ignoring(WebDriverException.class)
        .until(
            ExpectedConditions.presenceOfElementLocated(
                By.xpath(
                    "//span[starts-with(@class, 'state ')][normalize-space(.) = '"
                        + state
                        + "']")));
  }

  void width(int pixels) {
    driver.manage().window().setSize(new Dimension(pixels, 900));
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

  /** No rule of WCAG 2.1 A and AA that a machine can check is broken seriously. */
  void assertAccessible() {
    if (!Boolean.TRUE.equals(driver.executeScript("return 'axe' in window"))) {
      driver.executeScript(AXE);
    }
    assertThat((List<?>) driver.executeAsyncScript(BROKEN_SERIOUSLY))
        .as(driver.getCurrentUrl())
        .isEmpty();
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

  /** Accessible, light and dark, and no wider than a telephone; leaves two pictures. */
  void assertServesEverybody(String page) {
    assertAccessible();
    String name = page.isEmpty() ? "start" : page.replaceAll("\\.xhtml.*", "");
    screenshot(name);
    width(360);
    assertThat(isWiderThanItsWindow()).as(page + " at 360 pixels").isFalse();
    screenshot(name + "-360");
    width(1280);
    prefer("dark");
    assertAccessible();
    prefer("light");
  }

  @Override
  public void close() {
    driver.quit();
  }
}

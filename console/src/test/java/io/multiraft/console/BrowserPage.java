package io.multiraft.console;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A tab of a {@link Chromium}. */
public final class BrowserPage {
  /** Codes of the keys that are no letters. */
  private static final Map<String, Integer> CODES =
      Map.of("Enter", 13, "Escape", 27, "ArrowDown", 40, "ArrowRight", 39, "End", 35, "Tab", 9);

  private final Chromium browser;
  private final String session;
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();

  BrowserPage(Chromium browser, String session) {
    this.browser = browser;
    this.session = session;
  }

  private JsonNode call(String method, Map<String, ?> parameters) {
    return browser.call(session, method, parameters);
  }

  void begin(URI address, int width, int height, boolean dark) {
    call("Runtime.enable", Map.of());
    call("Log.enable", Map.of());
    call("Page.enable", Map.of());
    resize(width, height);
    dark(dark);
    call("Page.navigate", Map.of("url", address.toString()));
  }

  void hear(String event, JsonNode data) {
    if (event.equals("Runtime.exceptionThrown")) {
      errors.add(data.path("exceptionDetails").toString());
    } else if (event.equals("Log.entryAdded")
        && data.path("entry").path("level").asText().equals("error")) {
      errors.add(data.path("entry").path("text").asText());
    }
  }

  /** Closes the tab. */
  public void close() {
    call("Page.close", Map.of());
  }

  /** Returns exceptions and errors of the page so far, such as violations of its policy. */
  public List<String> errors() {
    return List.copyOf(errors);
  }

  /** Changes the size of the window. */
  public void resize(int width, int height) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Changes what the system prefers. */
  public void dark(boolean dark) {
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** Evaluates JavaScript; waits for a promise. */
  public JsonNode eval(String script) {
    JsonNode answer =
        call(
            "Runtime.evaluate",
            Map.of("expression", script, "awaitPromise", true, "returnByValue", true));
    if (answer.has("exceptionDetails")) {
      throw new AssertionError(
          script + ": " + answer.get("exceptionDetails") + "; errors of the page: " + errors);
    }
    return answer.path("result").path("value");
  }

  /** Returns the text that people see in an element. */
  public String text(String selector) {
    return eval("document.querySelector('%s').innerText".formatted(selector)).asText();
  }

  /** Waits until an expression is true. */
  public void await(String condition) {
    String script =
        """
        new Promise((resolve, reject) => {
          const end = Date.now() + 120000;
          const look = () => {
            let found = false;
            try { found = %s; } catch { }
            if (found) resolve(true);
            else if (Date.now() > end) reject(new Error("not within 2 min; the page says: " + document.body.innerText.slice(0, 2000)));
            else setTimeout(look, 15);
          };
          look();
        })""";
    eval(script.formatted(condition));
  }

  /** Waits for an element and clicks on its middle with the mouse. */
  public void click(String selector) {
    await("document.querySelector('%s')?.offsetParent".formatted(selector));
    JsonNode at =
        eval(
            "(({x, y, width, height}) => [x + width / 2, y + height / 2])(document.querySelector('%s').getBoundingClientRect())"
                .formatted(selector));
    clickAt(at.get(0).asDouble(), at.get(1).asDouble());
  }

  /** Clicks with the mouse. */
  public void clickAt(double x, double y) {
    for (String type : List.of("mouseMoved", "mousePressed", "mouseReleased")) {
      call(
          "Input.dispatchMouseEvent",
          Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", 1));
    }
  }

  /** Moves the mouse. */
  public void pointAt(double x, double y) {
    call("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", x, "y", y));
  }

  /** Presses keys by their names, such as {@code Enter}. */
  public void press(String... keys) {
    for (String key : keys) {
      int code = CODES.getOrDefault(key, 0);
      String text = key.length() == 1 ? key : key.equals("Enter") ? "\r" : "";
      call(
          "Input.dispatchKeyEvent",
          Map.of(
              "type", text.isEmpty() ? "rawKeyDown" : "keyDown",
              "key", key,
              "text", text,
              "windowsVirtualKeyCode", code));
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
    }
  }

  /** Types into the element that has the focus. */
  public void type(String text) {
    call("Input.insertText", Map.of("text", text));
  }

  /** Writes what can be seen as a PNG file. */
  public void picture(Path file) throws IOException {
    JsonNode picture = call("Page.captureScreenshot", Map.of("format", "png"));
    Files.write(file, Base64.getDecoder().decode(picture.path("data").asText()));
  }

  /** Lets the page download files into this folder. */
  public void downloadTo(Path folder) {
    call(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", folder.toString()));
  }
}

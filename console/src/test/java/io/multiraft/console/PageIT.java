package io.multiraft.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.console.FakeCluster.Group;
import io.multiraft.console.source.ClusterSource;
import io.multiraft.console.source.LocalNodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page in a real browser, with generated groups; {@code ConsoleIT} has real nodes. */
class PageIT {
  private static final String[] NAMESPACES = {"checkout", "identity", "payments", "search"};
  private static final String ROW = "#list .row:not([hidden])";

  private static final String FRAME = "new Promise(requestAnimationFrame)";
  private static final String IS_PAINTED =
      "(c => c.getContext('2d').getImageData(0, 0, c.width, c.height).data.some(Boolean))(document.querySelector('%s'))";

  private static Chromium browser;
  private FakeCluster cluster;
  private Console console;
  private BrowserPage page;

  @BeforeAll
  static void startBrowser() throws IOException {
    Optional<Path> program = Chromium.find();
    if (program.isEmpty()) {
      System.err.println("SKIPPED: no chromium in PATH");
    }
    Assumptions.assumeTrue(program.isPresent(), "no chromium in PATH");
    browser = Chromium.start(program.get());
  }

  @AfterAll
  static void stopBrowser() throws IOException {
    if (browser != null) {
      browser.close();
    }
  }

  @AfterEach
  void stop() {
    List<String> errors = page.errors();
    page.close();
    console.close();
    cluster.close();
    assertThat(errors).as("errors of the page").isEmpty();
  }

  private void open(int nodes, int groups) throws IOException {
    cluster = new FakeCluster(nodes);
    for (int i = 0; i < groups; i++) {
      Group group = cluster.add(NAMESPACES[i * 7 % 4], "team-" + (i + 1));
      group.writesPerSecond = i % 9 == 2 ? i * 37 % 400 + 1 : 0;
    }
    show();
    page.await("document.querySelector('#shown').innerText.startsWith('%,d ')".formatted(groups));
  }

  private void show() throws IOException {
    show(cluster.source());
  }

  private void show(ClusterSource... sources) throws IOException {
    console =
        Console.start(List.of(sources), new Console.Options(0, Console.newSecret(), "", false));
    page = browser.open(console.address(), 1360, 800, true);
  }

  private void awaitText(String selector, String text) {
    page.await("document.querySelector('%s').innerText.includes('%s')".formatted(selector, text));
  }

  private void clickKey(String name) {
    String key = "[...document.querySelectorAll('.key')].find(k => k.innerText.startsWith('%s'))";
    page.await(key.formatted(name));
    page.eval(key.formatted(name) + ".click()");
  }

  @Test
  void showsTenThousandGroupsWithFewElements() throws Exception {
    open(3, 10_000);
    assertThat(page.eval("document.querySelectorAll('*').length").asInt()).isLessThan(600);
    page.eval("document.querySelector('#list').focus()");
    page.press("End");
    page.await("document.querySelector('#list .active').getAttribute('aria-posinset') === '10000'");
    cluster.group(4_711).leader = 0;
    cluster.tell(cluster.group(4_711));
    page.eval("document.querySelector('#list').scrollTop = 0");
    awaitText(ROW, "team-4711");
    Pictures.keep(page, "groups-10000-dark");
    page.dark(false);
    page.resize(390, 844);
    awaitText("#states", "no leader");
    Pictures.keep(page, "groups-10000-narrow");
  }

  @Test
  void showsTheWorstFirstAndFilters() throws Exception {
    open(3, 300);
    Group down = cluster.group(77);
    down.down = down.nodes.stream().filter(node -> node != down.leader).findFirst().orElseThrow();
    cluster.tell(down);
    awaitText(ROW, "team-77");
    awaitText(ROW, "No answer from node-");
    Group moved = cluster.group(12);
    int next = moved.nodes.stream().filter(node -> node != moved.leader).findFirst().orElseThrow();
    for (int i = 1; i < 60; i++) {
      Group other = cluster.group(i * 5);
      cluster.moveLeader(other, other.nodes.get((other.nodes.indexOf(other.leader) + 1) % 3));
    }
    cluster.moveLeader(moved, next);
    Pictures.keep(page, "console");
    page.press("/");
    page.type("team-12 ns:" + moved.namespace);
    awaitText(ROW, "Led by node-" + next + ", term 2");
    page.eval("document.querySelector('#query').value = ''");
    page.click("[data-state=degraded]");
    awaitText("#shown", "1 of 300 groups");
    assertThat(page.eval("document.querySelector('#query').value").asText())
        .isEqualTo("state:degraded");
    page.click("[data-state=degraded]");
    awaitText("#shown", "300 groups");
    page.dark(false);
    page.await("matchMedia('(prefers-color-scheme: light)').matches");
    Pictures.keep(page, "groups-300-light");
  }

  @Test
  void usersTextStaysText() throws Exception {
    String evil = "<img src=x onerror=document.title=1>";
    cluster = new FakeCluster(1);
    cluster.add("<b>bold</b>", evil);
    cluster.put(evil, evil.getBytes(StandardCharsets.UTF_8));
    show();
    awaitText(ROW, evil);
    page.click(ROW);
    awaitText("#group h2", evil);
    page.click("[data-tab=keys]");
    clickKey("<img");
    awaitText(".value pre", evil);
    assertThat(page.eval("document.querySelectorAll('main img, main b b').length").asInt())
        .isZero();
    assertThat(page.eval("document.title").asText()).isEqualTo("demo · Multiraft");
  }

  @Test
  void asksBeforeItChangesAnything() throws Exception {
    open(3, 12);
    Group group = cluster.group(3);
    page.press("/");
    page.type("team-3");
    awaitText("#shown", "1 of 12");
    page.press("Enter");
    awaitText("#group h2", "team-3");
    page.click("#group .actions button");
    awaitText("#dialog", "node-%d leads it now".formatted(group.leader));
    Pictures.keep(page, "question-dark");
    page.press("Escape");
    assertThat(cluster.requests()).isEmpty();
    page.click("#group .actions button");
    page.click("#dialog [type=submit]");
    awaitText("#group .history", "Leader moved from node-");
    assertThat(cluster.requests()).hasSize(1).first().asString().contains("/v1/groups/3/leader");

    page.click("#nodes .action");
    awaitText("#dialog", "Their leaders move to other nodes");
    page.click("#dialog [type=submit]");
    awaitText("#nodes", "drained");
    assertThat(cluster.requests()).last().asString().startsWith("PUT /v1/drain");
    page.press("Escape");
    page.await("document.querySelector('#group').hidden");
  }

  @Test
  void dropsAQuestionWhenTheBrowserGoesBackToAnotherCluster() throws Exception {
    cluster = new FakeCluster(3);
    show(cluster.source("first"), cluster.source("second"));
    page.await("document.querySelector('#nodes .action')");
    page.eval("document.querySelector('#cluster').value = 'second'");
    page.eval("document.querySelector('#cluster').dispatchEvent(new Event('change'))");
    page.await("document.title.startsWith('second')");
    page.click("#nodes .action");
    awaitText("#dialog", "Their leaders move to other nodes");
    page.eval("history.back()");
    page.await("document.title.startsWith('first')");
    assertThat(page.eval("document.querySelector('#dialog').open").asBoolean()).isFalse();
  }

  @Test
  void backsUpAndRestoresAfterAsking(@TempDir Path downloads) throws Exception {
    cluster = new FakeCluster(3);
    cluster.add("payments", "ledger");
    StoredBackups stored = new StoredBackups(cluster.source());
    show(stored);
    page.downloadTo(downloads);
    page.click(ROW);
    awaitText("#group .members", "leader ★");

    page.click("#group .actions button:nth-child(2)");
    awaitText("#dialog", "Anyone with the file can read everything in it.");
    page.click("#dialog [type=submit]");
    Path file = downloads.resolve("ledger.backup");
    String backup = "{\"backupOf\":\"ledger\"}";
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> Files.exists(file) && Files.size(file) == backup.length());
    assertThat(file).hasContent(backup);
    page.await("document.querySelector('#said').textContent.includes('ledger was downloaded')");

    page.click("#group .actions button:nth-child(3)");
    awaitText("#dialog", "ledger does not change");
    Pictures.keep(page, "restore-dark");
    page.eval("document.querySelector('#dialog select').value = '1'");
    page.eval("document.querySelector('#dialog [name=name]').value = 'Not a name'");
    page.click("#dialog [type=submit]");
    page.await("document.querySelector('#dialog [name=name]').validity.patternMismatch");
    assertThat(stored.restored()).isEmpty();
    page.eval("document.querySelector('#dialog [name=name]').value = 'ledger-restored'");
    page.click("#dialog [type=submit]");
    // not innerText: the message is shown for some seconds only
    page.await("document.querySelector('#said').textContent.includes('restored was created')");
    assertThat(stored.restored()).containsExactly("older of ledger.payments as ledger-restored");
  }

  @Test
  void showsAndChangesKeys() throws Exception {
    open(3, 300);
    cluster.putExamples();
    page.click(ROW + ":nth-child(3)");
    awaitText("#group .members", "leader ★");
    page.await("document.querySelector('#group .members').innerText.includes('entry 12')");
    Pictures.keep(page, "group-dark");
    page.click("[data-tab=keys]");
    clickKey("/registry/");
    clickKey("pods/");
    clickKey("default/");
    clickKey("web-0");
    awaitText(".value", "Kubernetes protobuf: v1 Pod");
    clickKey("config/");
    clickKey("flags.json");
    awaitText(".value pre", "\"limit\": 9007199254740993,");
    Pictures.keep(page, "console-keys");

    page.click(".value .actions button");
    page.eval("document.querySelector('.value textarea').value = 'edited'");
    page.click(".value .actions .primary");
    page.click("#dialog [type=submit]");
    awaitText(".value pre", "edited");

    cluster.put("config/new", "by somebody else".getBytes(StandardCharsets.UTF_8));
    awaitText(".tree", "new");
    awaitText(".news", "put config/new");
    page.resize(390, 844);
    page.dark(false);
    Pictures.keep(page, "keys-narrow");
  }

  /** A text area turns every line end into a line feed. */
  @Test
  void keepsTheLineEndsOfAnEditedValue() throws Exception {
    open(1, 1);
    cluster.put("mixed", "one\r\ntwo\n".getBytes(StandardCharsets.UTF_8));
    cluster.put("windows", "a\r\nb\r\n".getBytes(StandardCharsets.UTF_8));
    page.click(ROW);
    page.click("[data-tab=keys]");
    clickKey("windows");
    page.click(".value .actions button");
    page.eval("document.querySelector('.value textarea').value += 'edited'");
    page.click(".value .actions .primary");
    page.click("#dialog [type=submit]");
    awaitText(".value pre", "edited");
    assertThat(page.eval("document.querySelector('.value pre').textContent").asText())
        .isEqualTo("a\r\nb\r\nedited");
    clickKey("mixed");
    awaitText(".value pre", "two");
    assertThat(page.text(".value .actions")).isEqualTo("Delete");
  }

  @Test
  void showsChangesThatArriveWhileItReadsOthers() throws Exception {
    open(1, 1);
    cluster.put("greeting", "hello".getBytes(StandardCharsets.UTF_8));
    page.click(ROW);
    page.click("[data-tab=keys]");
    clickKey("greeting");
    awaitText(".value pre", "hello");
    awaitText(".news", "Live");
    CountDownLatch listing = cluster.holdListing(() -> cluster.put("other", new byte[0]));
    cluster.put("greeting", "hello again".getBytes(StandardCharsets.UTF_8));
    awaitText(".news", "put greeting");
    listing.countDown();
    awaitText(".value pre", "hello again");
  }

  /** Some programs mark a folder with a key of the same name. */
  @Test
  void countsKeysOfFoldersThatAreKeysThemselves() throws Exception {
    open(1, 1);
    cluster.put("routes/", new byte[0]);
    page.click(ROW);
    page.click("[data-tab=keys]");
    awaitText(".tree", "1 key");
    awaitText(".news", "Live");
    cluster.put("routes/", new byte[0]);
    awaitText(".news", "put routes/");
    cluster.put("routes/1", new byte[0]);
    awaitText(".tree", "2 keys");
  }

  @Test
  void followsAllPagesOfAnOpenFolderAndItsCount() throws Exception {
    open(1, 1);
    for (int i = 0; i < 300; i++) {
      cluster.put("orders/%03d".formatted(i), new byte[0]);
    }
    page.click(ROW);
    page.click("[data-tab=keys]");
    clickKey("orders/");
    awaitText(".tree", "199");
    page.eval("document.querySelector('.tree .more').click()");
    awaitText(".tree", "299");
    cluster.put("orders/250-new", new byte[0]);
    awaitText(".tree", "250-new");
    awaitText(".tree", "301 keys");
  }

  @Test
  void showsKeysThatAreWrittenWhileItReadsThemFirst() throws Exception {
    open(1, 1);
    page.click(ROW);
    CountDownLatch listing = cluster.holdListing(() -> page.click("[data-tab=keys]"));
    cluster.put("late", new byte[0]);
    listing.countDown();
    awaitText(".tree", "late");
  }

  @Test
  void showsOnlyKeysOfTheLatestPrefix() throws Exception {
    open(1, 1);
    cluster.put("apple", new byte[0]);
    cluster.put("banana", new byte[0]);
    page.click(ROW);
    CountDownLatch listing = cluster.holdListing(() -> page.click("[data-tab=keys]"));
    page.click("#group .tools input");
    page.type("b");
    page.press("Tab");
    awaitText(".tree", "anana");
    listing.countDown();
    page.await(
        "performance.getEntriesByType('resource').filter(r => r.name.includes('/keys?')).length === 2");
    assertThat(page.text(".tree")).doesNotContain("apple");
  }

  /**
   * Runs statements with a new {@code store}, whose {@code source} sends what they {@code tell}.
   */
  private JsonNode evalWithStore(String statements) throws Exception {
    return page.eval(
        """
        (async () => {
          const {Store} = await import(new URL("store.js", location));
          let source;
          window.EventSource = class extends EventTarget {
            constructor() {
              super();
              source = this;
            }
            close() {}
          };
          const tell = (type, data = null) => source.dispatchEvent(new MessageEvent(type, {data: JSON.stringify(data)}));
          const store = new Store();
          %s
        })()"""
            .formatted(statements));
  }

  @Test
  void knowsItsGroupsAgainAfterAnInterruptedReset() throws Exception {
    open(1, 1);
    String script =
        """
        const rows = ["a", "b"].map(key => ({key, namespace: "default", name: key, leader: 1, members: []}));
        store.open("demo");
        tell("reset");
        tell("groups", rows);
        tell("done");
        const before = store.groups.get("b");
        tell("reset");
        tell("groups", rows.slice(0, 1));
        tell("reset");
        tell("groups", rows);
        tell("done");
        return store.groups.get("b") === before;""";
    assertThat(evalWithStore(script).asBoolean()).isTrue();
  }

  @Test
  void showsANodeThatIsGone() throws Exception {
    open(3, 1);
    Pictures.keep(page, "group-1-dark");
    cluster.kill(1);
    page.await("document.querySelector('#nodes .away')");
    assertThat(page.text(ROW)).contains("Led by");
  }

  @Test
  void showsNoLoadOfANodeThatIsGone() throws Exception {
    open(1, 3);
    String writes = "[...document.querySelectorAll('dt')].find(t => t.innerText == 'writes/s')";
    page.await("parseFloat(%s?.nextSibling.innerText) > 0".formatted(writes));
    cluster.kill(1);
    page.await("parseFloat(%s.nextSibling.innerText) == 0".formatted(writes));
  }

  @Test
  void erasesThePictureForAClusterWithoutNodes() throws Exception {
    cluster = new FakeCluster(3);
    cluster.add("payments", "ledger");
    show(cluster.source("first"), new LocalNodes("second", List.of(), "token"));
    awaitText(ROW, "ledger");
    page.await(IS_PAINTED.formatted("#base"));
    page.eval("document.querySelector('#cluster').value = 'second'");
    page.eval("document.querySelector('#cluster').dispatchEvent(new Event('change'))");
    page.eval(FRAME);
    assertThat(page.eval(IS_PAINTED.formatted("#base")).asBoolean()).isFalse();
  }

  @Test
  void endsFlashesOnlyWhenGroupsChangePlaces() throws Exception {
    open(1, 2);
    String script =
        """
        (async () => {
          const {Picture} = await import(new URL("picture.js", location));
          const {el} = await import(new URL("dom.js", location));
          const parts = {host: el("div"), base: el("canvas"), motion: el("canvas", {id: "flashes"}), tip: el("p")};
          document.body.append(el("div", {}, parts.host, parts.motion));
          const picture = new Picture({nodes: [{id: 1}]}, parts);
          const [a, b] = ["a", "b"].map(name => ({name, at: new Map()}));
          const frames = [];
          window.requestAnimationFrame = frame => frames.push(frame);
          performance.now = () => 0;
          picture.show([a]);
          picture.motion.flash(0, 0, 0);
          return [[a], [b]].map(groups => {
            picture.show(groups);
            frames.splice(0).forEach(frame => frame(0));
            return %s;
          });
        })()"""
            .formatted(IS_PAINTED.formatted("#flashes"));
    assertThat(page.eval(script)).hasToString("[true,false]");
  }

  @Test
  void leavesRoomForTheLegendWhenTheHeadsOfNodesGrow() throws Exception {
    cluster = new FakeCluster(3);
    for (int i = 0; i < 14; i++) {
      cluster.add("payments", "team-" + i);
    }
    String cutOff =
        FRAME
            + ".then(() => %s)".formatted(FRAME)
            + ".then(() => (p => p.scrollHeight - p.clientHeight)(document.querySelector('#picture')))";
    show();
    awaitText("#shown", "14 groups");
    // A second tab gets nodes and groups at once, so no later change arranges the picture again.
    BrowserPage first = page;
    page = browser.open(console.address(), 1360, 800, true);
    awaitText("#shown", "14 groups");
    first.close();
    assertThat(page.eval(cutOff).asInt()).as("pixels cut off at first").isZero();
    cluster.group(1).writesPerSecond = 100;
    awaitText("#nodes", "writes/s");
    assertThat(page.eval(cutOff).asInt()).as("pixels cut off under load").isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"store.close()", "source.onerror()"})
  void chartsNothingWhileTheStreamIsDown(String interruption) throws Exception {
    open(1, 1);
    String script =
        """
        const connect = writes => {
          store.open("demo");
          tell("reset");
          tell("groups", [{key: "a", namespace: "default", name: "a", leader: 1, members: []}]);
          tell("usage", [{key: "a", writes, reads: 0}]);
          tell("done");
        };
        const sample = () => {
          store.sample();
          return [...store.groups.get("a").samples.writes];
        };
        connect(5);
        sample();
        const live = sample();
        %s;
        const down = sample();
        connect(7);
        return [live, down, sample()];"""
            .formatted(interruption);
    assertThat(evalWithStore(script)).hasToString("[[5,5],[5,5],[7]]");
  }

  @Test
  void showsJsonWithManyTokens() throws Exception {
    open(1, 1);
    cluster.put("numbers", ("[" + "1,".repeat(70_000) + "2]").getBytes(StandardCharsets.UTF_8));
    page.click(ROW);
    page.click("[data-tab=keys]");
    clickKey("numbers");
    page.await("document.querySelector('.value pre').childElementCount === 70001");
  }

  /** Lists the key "busy"; the page's function change(version) then tells of a write to it. */
  private void followBusyKey() throws IOException {
    open(1, 1);
    cluster.put("busy", new byte[0]);
    page.eval(
        """
        window.EventSource = class extends EventSource {
          constructor(address) {
            super(address);
            window.change = version => this.dispatchEvent(new MessageEvent("changes",
              {data: JSON.stringify([{key: btoa("busy"), version, revision: 100 + version}])}));
          }
        }""");
    page.click(ROW);
    page.click("[data-tab=keys]");
    awaitText(".tree", "busy");
  }

  @Test
  void appliesChangesOfKeysOncePerFrame() throws Exception {
    followBusyKey();
    String script =
        """
        (async () => {
          const counts = {scans: 0, layouts: 0};
          const tree = document.querySelector(".tree");
          tree.querySelectorAll = selector => {
            counts.scans++;
            return Element.prototype.querySelectorAll.call(tree, selector);
          };
          Object.defineProperty(tree.querySelector(".key"), "offsetWidth", {get: () => counts.layouts++});
          for (let version = 2; version <= 500; version++) change(version);
          await new Promise(requestAnimationFrame);
          return counts;
        })()""";
    assertThat(page.eval(script)).hasToString("{\"scans\":1,\"layouts\":1}");
    assertThat(page.text(".key.lit")).contains("version 500");
  }

  @Test
  void boundsPendingChangesWithoutFrames() throws Exception {
    followBusyKey();
    page.eval("window.requestAnimationFrame = () => 0");
    page.eval("for (let version = 1; version <= 10000; version++) change(version)");
    assertThat(page.text(".key")).contains("version 10,000");
  }

  @ParameterizedTest
  @CsvSource({"507, 0, failed: the disk is full", "200, 1000, The backup of team-1 failed: "})
  void saysWhyABackupFailed(int status, int missingBytes, String message, @TempDir Path downloads)
      throws Exception {
    open(1, 1);
    byte[] body = "{\"detail\":\"the disk is full\"}".getBytes(StandardCharsets.UTF_8);
    cluster.group(1).backup =
        exchange -> {
          exchange.sendResponseHeaders(status, body.length + missingBytes);
          exchange.getResponseBody().write(body);
          exchange.getResponseBody().flush();
        };
    page.downloadTo(downloads);
    page.click(ROW);
    awaitText("#group .members", "leader ★");
    page.click("#group .actions button:nth-child(2)");
    page.click("#dialog [type=submit]");
    page.await("document.querySelector('#said').textContent.includes('%s')".formatted(message));
  }
}

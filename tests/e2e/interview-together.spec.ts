import type { Browser, Page } from "@playwright/test";
import { expectNoBarriers } from "./support/barriers.ts";
import { downloaded, part, utilization } from "./support/editor.ts";
import { button, chooseQuestion, clock, drawLine, finish, goToPhase, press, region } from "./support/interview.ts";
import { judged } from "./support/review.ts";
import { collectFaults, expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 240_000 });
// The browser logs every request that fails because it's offline or the room is closed.
test.use({ expectedFaults: /^console: Failed to load resource.*\/rooms\/[\w-]+\)$/ });

const secret = "Sketches before asking";
const condition = "if the entire cache is down";
const patient = { timeout: 40_000 };

/** Opens the link in a separate browser context that records every message it decrypts. */
async function machine(browser: Browser, faults: string[], link: string): Promise<Page> {
  const context = await browser.newContext();
  await collectFaults(context, faults);
  await context.addInitScript(() => {
    if (!isSecureContext) return;
    const unsealed: string[] = [];
    Reflect.set(window, "decrypted", unsealed);
    const decrypt = crypto.subtle.decrypt.bind(crypto.subtle);
    crypto.subtle.decrypt = async (...sealed) => {
      const plain = await decrypt(...sealed);
      unsealed.push(new TextDecoder().decode(plain));
      return plain;
    };
  });
  const page = await context.newPage();
  await page.goto(link);
  return page;
}

const unsealedBy = (page: Page) => page.evaluate(() => String(Reflect.get(window, "decrypted")));

function storedIn(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const result = <Value>(request: IDBRequest<Value>) =>
      new Promise<Value>((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const all: unknown[] = [{ ...localStorage }, { ...sessionStorage }];
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name));
      for (const table of database.objectStoreNames)
        all.push(await result(database.transaction(table).objectStore(table).getAll()));
      database.close();
    }
    return JSON.stringify(all);
  });
}

async function openRoom(desk: Page) {
  await chooseQuestion(desk);
  await press(desk, "Interview someone");
  await expect(button(desk, "Start and invite by link")).toBeEnabled();
  await press(desk, "Start and invite by link");
  await desk.getByLabel("Your name").fill("Kim Okafor");
  await expect(button(desk, "Open room")).toBeEnabled();
  await press(desk, "Open room");
  const link = await desk.getByLabel("Candidate link").inputValue();
  return { link, colleagueLink: await desk.getByLabel(/^Interviewer link/).inputValue() };
}

async function writeNote(desk: Page, words: string): Promise<void> {
  await desk.getByLabel(/^Add a private note/).fill(words);
  await desk.keyboard.press("Enter");
  await expect(region(desk, "Notes")).toContainText(words);
}

test("a remote interview keeps notes private and survives a network outage", async ({
  page: desk,
  browser,
  faults,
}) => {
  let wire = "";
  const tap = (page: Page) =>
    page.on("request", (request) => {
      if (request.url().includes("/rooms/"))
        wire += `${request.url()} ${JSON.stringify(request.headers())} ${request.postDataBuffer()}`;
    });
  tap(desk);
  const { link } = await openRoom(desk);
  await expectNoBarriers(desk, "the room dialog");
  await desk.keyboard.press("Escape");
  await expect(clock(desk)).toContainText("paused");

  const noor = await machine(browser, faults, link);
  tap(noor);
  await expect(noor.getByRole("heading")).toHaveText("Kim Okafor invited you to a 45-minute interview", patient);
  expect(noor.url()).toMatch(/#\/join\/$/);
  await expectNoBarriers(noor, "the invitation");
  await noor.getByLabel("Your name").fill("Noor Haddad");
  await noor.keyboard.press("Enter");
  await expect(clock(noor)).toContainText("Clarify · ", patient);
  await expect(clock(desk)).not.toContainText("paused");

  expect(await unsealedBy(noor)).not.toMatch(/clicks 10 per day|ratePerBravo/);
  await press(noor, "Load");
  await expect(
    desk
      .getByText(/clicks 10 per day/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
  await goToPhase(desk, "Deep dive");
  await expect(clock(noor)).toContainText("Deep dive");
  await drawLine(noor, "Browsers -> api x1 -> postgres");
  await expect.poll(() => utilization(desk, "API"), patient).toBeGreaterThan(100);
  expect(await utilization(noor, "API")).toBeNaN();
  await writeNote(desk, secret);

  await noor.context().setOffline(true);
  for (const name of ["Alpha", "Bravo", "Charlie"]) await drawLine(noor, `API -> ${name}`);
  await expect(noor.getByText(/Your changes are saved here/)).toBeVisible();
  await expect(part(desk, "Alpha")).toHaveCount(0);
  await goToPhase(desk, "Stress test");
  await noor.context().setOffline(false);
  for (const name of ["Alpha", "Bravo", "Charlie"]) await expect(part(desk, name)).toBeVisible(patient);
  await expect(clock(noor)).toContainText("Stress test");

  await press(desk, "Throw");
  await expect(region(noor, "Curveball")).toBeVisible(patient);
  await press(desk, "End curveball");
  await finish(desk);
  await Promise.all([judged(noor), judged(desk)]);
  await expect(noor.getByText(/hasn't shared the question's conditions/)).toBeVisible();
  await press(noor, "Export");
  const file = (await downloaded(noor, () => press(noor, "Download recording"))).bytes.toString();
  await noor.keyboard.press("Escape");
  expect(file).toMatch(/Alpha.*Bravo.*Charlie/s);
  for (const has of [file, await unsealedBy(noor), await storedIn(noor)]) {
    expect(has).toContain("clicks 10 per day");
    expect(has).not.toContain(secret);
    expect(has).not.toContain(condition);
  }
  expect(await storedIn(desk)).toMatch(/Noor Haddad/);
  expect(await storedIn(desk)).toMatch(/Alpha.*Bravo.*Charlie/s);
  expect(wire).toContain("plimsoll-to");
  for (const words of ["Kim Okafor", "Noor Haddad", "URL shortener", "Bravo", secret, link.slice(-43)])
    expect(wire).not.toContain(words);

  await press(desk, "Share full question");
  await expect.poll(() => storedIn(noor), patient).toContain(condition);
  await press(desk, "Close room");
  await press(desk, "Close for everyone");
  await expect(desk.getByText(/The room is still open/)).toBeHidden();
  const late = await machine(browser, faults, link);
  await expect(late.getByRole("heading")).toHaveText("This room is closed", patient);
  await Promise.all([noor.context().close(), late.context().close()]);
});

test("an interview room survives reloads, shares notes, and admits one candidate", async ({
  page: desk,
  browser,
  faults,
}) => {
  const { link, colleagueLink } = await openRoom(desk);
  const noor = await machine(browser, faults, link);
  await press(noor, "Join");
  await expect(desk.getByRole("dialog")).toContainText("The candidate is online.", patient);
  const other = await machine(browser, faults, link);
  await press(other, "Join");
  await expect(other.getByRole("alert").filter({ hasText: "This interview already has a candidate" })).toBeVisible();
  await other.goto(link.slice(0, -3));
  await expect(other.getByText(/The link is incomplete/)).toBeVisible();

  await other.goto(colleagueLink);
  await press(other, "Join");
  await writeNote(other, secret);
  await expect.poll(() => storedIn(desk), patient).toContain(secret);
  await goToPhase(other, "Design");
  await expect(clock(noor)).toContainText("Design");
  expect(await unsealedBy(noor)).not.toContain(secret);

  await desk.goto("/");
  await noor.reload();
  await expect(clock(noor)).toContainText("Design", patient);
  await drawLine(noor, "Browsers -> api");
  await desk.getByRole("link", { name: "Resume" }).press("Enter");
  for (const console of [desk, other]) await expect(part(console, "API")).toBeVisible(patient);
  await Promise.all([noor.context().close(), other.context().close()]);
});

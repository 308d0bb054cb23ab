import { afterEach, expect, test, vi } from "vitest";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { node } from "#tests/support/editor/session.ts";
import { expectStored } from "#tests/support/editor/storage.ts";
import { type BrowserOptions, openTwoTabs, type Step, type Tab } from "#tests/support/editor/two-tabs.ts";
import { bySize } from "#tests/support/sample-size.ts";

afterEach(() => void vi.unstubAllGlobals());

type Browser = Awaited<ReturnType<typeof openTwoTabs>>;
type Action = `${"A" | "B"} ${"edits" | "takes over" | "hides" | "closes"}`;

/** Tab A has the lock and one unsaved edit. Then B takes over, and the actions happen, in any order. */
interface Scenario extends BrowserOptions {
  readonly actions: readonly Action[];
}

const stateOf = (tab: Tab) => tab.session.store.getState();
const nodesOf = (tab: Tab) => [...stateOf(tab).design.nodes.keys()].sort();
const isReadOnly = (tab: Tab) => stateOf(tab).saveState.state === "read-only";
const openTabs = ({ a, b }: Browser) => [a, b].filter((tab) => !tab.isClosed());

async function storedNodes({ database }: Browser, id: string): Promise<readonly string[]> {
  return [...expectStored(await database.load(id)).design.nodes.keys()].sort();
}

/** Each edit adds a component, so a stored design shows which edits it has. */
function edit(tab: Tab, accepted: string[]): void {
  const id = `${tab.name}${accepted.length}`;
  expect(tab.session.run("Add", addNode, { node: node(id), kinds: testKinds }), "an editable tab edits").toBeNull();
  accepted.push(id);
}

/** Returns the action's step, or no step if the UI doesn't offer the action now. */
function stepsOf(action: Action, browser: Browser, accepted: string[]): readonly Step[] {
  const tab = action.startsWith("A") ? browser.a : browser.b;
  const when = (isOffered: boolean, run: () => unknown) =>
    isOffered && !tab.isClosed() ? [{ name: action, run }] : [];
  if (action.endsWith("edits")) return when(!isReadOnly(tab), () => edit(tab, accepted));
  if (action.endsWith("takes over")) return when(isReadOnly(tab), tab.session.takeOver);
  // B has nothing to save before its first edit.
  const hasEdited = accepted.some((id) => id.startsWith(tab.name));
  return when(hasEdited, action.endsWith("hides") ? tab.session.saveBeforeUnload : tab.close);
}

async function checkFinalState(browser: Browser, accepted: string[], { actions }: Scenario): Promise<void> {
  for (const tab of openTabs(browser)) {
    const { designId, saveState } = stateOf(tab);
    const isWriter = browser.lockHolderOf(designId) === tab.name;
    expect(saveState, tab.name).toMatchObject(
      isWriter ? { state: "saved" } : { state: "read-only", canTakeOver: true },
    );
    expect(saveState, tab.name).not.toMatchObject({ hasUnsavedEdits: true });
    expect(nodesOf(tab), `${tab.name} shows the stored design`).toEqual(await storedNodes(browser, designId));
  }
  const follower = openTabs(browser).find(isReadOnly);
  if (follower !== undefined) {
    void follower.session.takeOver();
    await browser.finish();
    edit(follower, accepted);
    await browser.finish();
    expect(stateOf(follower).saveState.state, "the read-only tab takes over again").toBe("saved");
  }
  await browser.reopen();
  const designs = expectStored(await browser.database.list());
  const stored = (await Promise.all(designs.map(({ id }) => storedNodes(browser, id)))).flat();
  const lost = accepted.filter((id) => !stored.includes(id));
  expect(lost, "lost edits").toEqual([]);
  if (actions.every((action) => action === "A edits")) expect(designs, "no copy without a conflict").toHaveLength(1);
}

/** Runs one order: the given choices, and then always the first step. Returns the number of steps at each choice. */
async function runOrder(scenario: Scenario, choices: readonly number[]): Promise<readonly number[]> {
  const browser = await openTwoTabs(scenario);
  const remaining = new Set<Action>(["B takes over", ...scenario.actions]);
  const accepted: string[] = [];
  const order: string[] = [];
  const widths: number[] = [];
  try {
    edit(browser.a, accepted);
    for (;;) {
      const steps = [...browser.steps(), ...[...remaining].flatMap((action) => stepsOf(action, browser, accepted))];
      const step = steps[choices[widths.length] ?? 0];
      if (step === undefined) break;
      widths.push(steps.length);
      order.push(step.name);
      remaining.delete(step.name as Action);
      step.run();
      await browser.settle();
      for (const tab of openTabs(browser)) {
        if (tab.hasLostLock()) expect(stateOf(tab).saveState.state, `${tab.name} lost the lock`).toBe("read-only");
      }
    }
    expect(widths.length, "the replay is deterministic").toBeGreaterThanOrEqual(choices.length);
    await checkFinalState(browser, accepted, scenario);
  } catch (error) {
    throw new Error(`${String(error)}\nOrder: ${order.join(", ")}`, { cause: error });
  } finally {
    browser.close();
  }
  return widths;
}

/** Runs every order with a depth-first search, and returns how many there are. */
async function runEveryOrder(scenario: Scenario): Promise<number> {
  const queue: (readonly number[])[] = [[]];
  let count = 0;
  for (let choices = queue.pop(); choices !== undefined; choices = queue.pop()) {
    const widths = await runOrder(scenario, choices);
    count += 1;
    const taken = widths.map((_, depth) => choices[depth] ?? 0);
    for (const [depth, width] of widths.entries()) {
      if (depth < choices.length) continue;
      for (let choice = 1; choice < width; choice += 1) queue.push([...taken.slice(0, depth), choice]);
    }
  }
  return count;
}

const small: readonly Scenario[] = [
  { actions: ["A edits"], failures: 1 },
  { actions: ["A edits", "A closes"], failures: 1 },
  { actions: ["B edits"], failures: 1 },
  { actions: ["B edits", "A closes"] },
  { actions: ["B edits", "B closes"] },
  { actions: ["A takes over"], failures: 1 },
  { actions: ["A edits"], delays: ["lock loss", "write result"] },
  { actions: [], delays: ["load result"] },
];

const large: readonly Scenario[] = [
  { actions: ["A edits", "A hides"], failures: 1 },
  { actions: ["A edits", "B edits"], failures: 1 },
  { actions: ["B edits", "A hides"] },
  { actions: ["B edits", "B hides"] },
  { actions: ["B edits", "A takes over"], failures: 1 },
  { actions: ["B edits", "A closes"], delays: ["lock loss"] },
  { actions: ["A takes over"], delays: ["lock loss", "load result"] },
];

test.each(bySize({ small, full: [...small, ...large] }))(
  "loses no edit and shows the true state in every order of %j",
  async (scenario) => {
    expect(await runEveryOrder(scenario)).toBeGreaterThan(1);
  },
);

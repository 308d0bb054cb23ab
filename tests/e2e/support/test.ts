import { type BrowserContext, test as base, expect } from "@playwright/test";

interface PageErrorFixtures {
  /** Matches the errors that the test causes on purpose. Any other error fails the test. */
  readonly expectedFaults: RegExp | null;
  readonly faults: string[];
}

/**
 * Extends Playwright's `test` to fail on any Content Security Policy violation, uncaught exception, or console error.
 */
export const test = base.extend<PageErrorFixtures>({
  expectedFaults: [null, { option: true }],
  faults: async ({ expectedFaults }, use) => {
    const faults: string[] = [];
    await use(faults);
    const unexpected = faults.filter((error) => !expectedFaults?.test(error));
    expect(unexpected, "errors reported by the page").toEqual([]);
  },
  context: async ({ context, faults }, use) => {
    await collectPageErrors(context, faults);
    await use(context);
  },
});

export { expect };

/** Collects the errors that any page in the context reports from now on. */
export async function collectPageErrors(context: BrowserContext, faults: string[]): Promise<void> {
  context.on("weberror", (webError) => faults.push(`uncaught: ${webError.error().message}`));
  context.on("console", (message) => {
    if (message.type() === "error") faults.push(`console: ${message.text()} (${message.location().url})`);
  });
  await context.exposeFunction("reportPolicyViolation", (violation: string) =>
    faults.push(`content policy: ${violation}`),
  );
  await context.addInitScript(() => {
    document.addEventListener("securitypolicyviolation", (event) => {
      const report: unknown = Reflect.get(window, "reportPolicyViolation");
      const source = `${event.sourceFile}:${event.lineNumber}`;
      if (typeof report === "function") report(`${event.effectiveDirective} blocked ${event.blockedURI} at ${source}`);
    });
  });
}

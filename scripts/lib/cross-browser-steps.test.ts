import { afterEach, expect, test, vi } from "vitest";
import { crossBrowserSteps } from "./cross-browser-steps.mjs";

afterEach(() => vi.unstubAllEnvs());

test.each([
  ["firefox", /^Firefox wasn't tested.*apt-get install firefox-esr xvfb/],
  ["webkit", /^WebKitGTK wasn't tested.*apt-get install webkit2gtk-driver xvfb/],
])("fails and names the packages to install if %s is missing", async (name, warning) => {
  vi.stubEnv("PATH", import.meta.dirname);
  const [step] = crossBrowserSteps([name]);
  expect(await step?.run()).toEqual({ passed: 0, failed: 1, warnings: [expect.stringMatching(warning)] });
});

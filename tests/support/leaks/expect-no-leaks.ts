import { expect } from "vitest";

/** Lets the test continue after a failure, so that one run names every output that leaks. */
export async function expectNoLeaks(output: string, found: Promise<readonly string[]>): Promise<void> {
  const leaks = await found.catch((error: unknown) => [String(error)]);
  expect.soft(leaks, output).toEqual([]);
}

import { writeFileSync } from "node:fs";

/**
 * @typedef {object} VitestReport
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {Record<string, number>} secondsByFile
 */

/** Writes a VitestReport to the file that PLIMSOLL_REPORT names. Vitest's JSON reporter omits the time spent in imports and hooks. */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter's default export.
export default class VitestReporter {
  /** @param {readonly import("vitest/node").TestModule[]} modules */
  onTestRunEnd(modules) {
    const states = modules.flatMap(({ children }) => [...children.allTests()].map((test) => test.result().state));
    const count = (/** @type {string} */ state) => states.filter((other) => other === state).length;
    const [passed, failed] = [count("passed"), count("failed")];
    const secondsByFile = Object.fromEntries(
      modules.map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return [module.relativeModuleId, (collectDuration + duration) / 1000];
      }),
    );
    /** @type {VitestReport} */
    const report = { passed, failed, skipped: states.length - passed - failed, secondsByFile };
    writeFileSync(process.env["PLIMSOLL_REPORT"] ?? "", JSON.stringify(report));
  }
}

import { spawnSync } from "node:child_process";

const usageHook = `data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.resourceUsage())))`;

/** Measures a whole Node.js process, including startup and all threads, as the OS reports it. */
export function usageOf(command: readonly string[]): { seconds: number; megabytes: number } {
  const { status, stderr } = spawnSync(process.execPath, ["--import", usageHook, ...command], {
    stdio: ["ignore", "ignore", "pipe"],
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(stderr);
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(stderr);
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: maxRSS / 1024 };
}

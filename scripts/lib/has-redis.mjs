import { spawnSync } from "node:child_process";

export const hasRedis = () => spawnSync("redis-server", ["--version"]).status === 0;

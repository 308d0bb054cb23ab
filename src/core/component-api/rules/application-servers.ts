export const applicationServers: ReadonlySet<string> = new Set(["service", "web-server", "auto-scaling-group"]);

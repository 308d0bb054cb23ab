import type { Frame } from "./frame.ts";
import type { SharedServers } from "./shared-servers.ts";

/** The servers of one instance at a station. */
export class ServerGroup {
  readonly index: i32;
  servers: i32;
  busy: i32 = 0;
  /** The instance's actual health, the time when it last changed, and the health that callers have detected. */
  isUp: boolean = true;
  changedMs: number = Number.NEGATIVE_INFINITY;
  isKnownUp: boolean = true;
  receivesTraffic: boolean = true;
  /** Under processor sharing, the requests in excess of the server count. They count as waiting but aren't queued. */
  excessJobs: i32 = 0;
  /** The processor-sharing and contention model, or null if the group needs neither. */
  shared: SharedServers | null = null;
  /** The ID of the next completion event under processor sharing, or −1 if no event is scheduled. */
  event: i32 = -1;

  constructor(index: i32, servers: i32) {
    this.index = index;
    this.servers = servers;
  }
}

/** The queue of one server group, or the shared queue of all groups at a station. */
export class WaitQueue {
  readonly index: i32;
  head: Frame | null = null;
  tail: Frame | null = null;
  waiting: i32 = 0;
  /** The ID of the event that ends the oldest request's wait for a full batch, or −1 if no event is scheduled. */
  lingerEvent: i32 = -1;

  constructor(index: i32) {
    this.index = index;
  }
}

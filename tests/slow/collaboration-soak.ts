import { setTimeout as pause } from "node:timers/promises";
import { expect, vi } from "vitest";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { createTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { convergedState, createEditingHarness } from "#tests/support/collaboration/editing-harness.ts";

interface SoakOptions {
  /** Returns the relay URL for the host (0) or the guest (1). It's called for each request. */
  readonly relayUrl: (user: number) => string;
  readonly seconds: number;
  readonly seed: number;
  readonly midway?: () => Promise<void>;
}

/**
 * One user's connection to the relay. A disconnect aborts in-flight requests, delivered or not, and blocks new ones for
 * a while.
 */
function unreliableTransport() {
  let connection = new AbortController();
  /** Request bodies sent to the relay, as strings. */
  const bodies: string[] = [];
  const unreliableFetch: typeof fetch = (relayUrl, init = {}) => {
    if (connection.signal.aborted) return Promise.reject(new TypeError("The connection is down."));
    if (init.body instanceof Uint8Array) bodies.push(Buffer.from(init.body).toString("latin1"));
    const signal = AbortSignal.any([connection.signal, ...(init.signal ? [init.signal] : [])]);
    return fetch(relayUrl, { ...init, signal });
  };
  async function disconnectFor(ms: number): Promise<void> {
    connection.abort();
    await pause(ms);
    connection = new AbortController();
  }
  return { fetch: unreliableFetch, cutFor: disconnectFor, bodies };
}

/**
 * Runs two real sessions through real relays. Each makes about three edits per second and is disconnected at random.
 */
export async function soak({ relayUrl, seconds, seed, midway }: SoakOptions): Promise<string> {
  const ticket = await createTicket();
  const lines = [unreliableTransport(), unreliableTransport()] as const;
  const rooms = [
    joinRoom(ticket, { baseUrl: () => relayUrl(0), fetch: lines[0].fetch }),
    joinRoom({ room: ticket.room, key: ticket.key }, { baseUrl: () => relayUrl(1), fetch: lines[1].fetch }),
  ] as const;
  const editors = createEditingHarness(rooms);
  const standing = () => ({ ...editors.standing(), lines: rooms.map((room) => room.state()) });
  const expected = { ...convergedState, lines: [{ is: "in" }, { is: "in" }] };
  const waitForConvergence = () =>
    vi.waitFor(() => expect(standing()).toMatchObject(expected), { timeout: 90_000, interval: 200 });
  let disconnects = 0;
  try {
    await waitForConvergence();
    const endMs = Date.now() + seconds * 1000;
    async function edit(user: number, random: Random): Promise<void> {
      while (Date.now() < endMs) {
        editors.draw(user, random);
        await pause(random.below(660));
      }
    }
    /** Most disconnects are brief, and some last for seconds. */
    async function disconnectRandomly(transport: (typeof lines)[number], random: Random): Promise<void> {
      await pause(random.below(4000));
      while (Date.now() < endMs) {
        disconnects += 1;
        await transport.cutFor(random.below(random.below(4) === 0 ? 8000 : 500));
        await pause(Math.max(0, Math.min(random.below(20_000), endMs - Date.now())));
      }
    }
    await Promise.all([
      ...lines.flatMap((transport, at) => [
        edit(at, seededRandom(4 * seed + at)),
        disconnectRandomly(transport, seededRandom(4 * seed + 2 + at)),
      ]),
      pause(seconds * 500).then(midway),
    ]);
    await waitForConvergence();

    const [hostDesign, guestDesign] = editors.boards();
    expect(guestDesign).toBe(hostDesign);
    expect(editors.faults()).toEqual({ lost: [], foreign: [], unsound: [] });
    const bodies = lines.flatMap((transport) => transport.bodies);
    expect(bodies.filter((body) => /"Ada"|"Ben"|Name \d|service/.test(body))).toEqual([]);
    const { steps, undos, refusals } = editors.counts;
    for (const count of [steps, undos, disconnects, bodies.length]) expect(count).toBeGreaterThan(0);
    return `${seconds} s: ${steps} edits, ${undos} undos or redos, ${disconnects} disconnects, ${refusals} fully or partly rejected`;
  } finally {
    await editors.close();
    for (const room of rooms) room.leave();
  }
}

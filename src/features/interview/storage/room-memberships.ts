import * as v from "valibot";
import { receiptSchema } from "#src/features/interview/model/room/receipt.ts";
import type { MembershipStore, RoomMembership } from "#src/features/interview/state/ports.ts";

const key = "plimsoll.seats";
/** Only the most recent memberships are stored. Older interviews are treated as having a closed room. */
const maxMemberships = 200;

const secret = v.exactOptional(v.string());
const membershipSchema = v.object({
  role: v.picklist(["host", "candidate", "colleague"]),
  ticket: v.object({ room: v.string(), key: v.string(), innerKey: secret, ownerSecret: secret }),
  token: v.string(),
  isClosed: v.boolean(),
  isHandedOver: v.boolean(),
  receipt: v.exactOptional(receiptSchema),
  endedMs: v.nullable(v.number()),
});

type Entries = readonly (readonly [id: string, seat: RoomMembership])[];

/** In-memory fallback if localStorage is unavailable. It lasts until the page reloads. */
let inMemory: Entries | null = null;

function readAll(): Entries {
  try {
    return (
      inMemory ??
      v.parse(v.array(v.tuple([v.string(), membershipSchema])), JSON.parse(localStorage.getItem(key) ?? "[]"))
    );
  } catch {
    return [];
  }
}

export const roomMemberships: MembershipStore = {
  get: (id) => readAll().find(([interviewId]) => interviewId === id)?.[1] ?? null,
  set(id, membership) {
    const others = readAll().filter(([interviewId]) => interviewId !== id);
    const all = (membership === null ? others : [[id, membership] as const, ...others]).slice(0, maxMemberships);
    try {
      localStorage.setItem(key, JSON.stringify(all));
      inMemory = null;
    } catch {
      inMemory = all;
    }
  },
};

export const findMembershipsByRoom = (room: string): Entries =>
  readAll().filter(([, { ticket }]) => ticket.room === room);

import { isObject } from "#src/core/util/collections.ts";
import { isLocalBackup, type LocalBackup } from "./local-backup-slot.ts";

/** A write request from the main thread to the local backup worker. */
export interface LocalBackupRequest {
  /** The request ID, which the response echoes. */
  readonly number: number;
  readonly copy: LocalBackup;
}

const outcomes = ["written", "failed", "absent"] as const;

/** "absent" means that the browser has no origin private file system, or doesn't let workers write to it. */
export type LocalBackupOutcome = (typeof outcomes)[number];

export interface LocalBackupResponse {
  readonly number: number;
  readonly outcome: LocalBackupOutcome;
}

/** Returns null if the data isn't a valid request. */
export function parseLocalBackupRequest(data: unknown): LocalBackupRequest | null {
  if (!hasRequestNumber(data) || !("copy" in data)) return null;
  const { number, copy } = data;
  return isLocalBackup(copy) ? { number, copy } : null;
}

/** Returns null if the data isn't a valid response. */
export function parseLocalBackupResponse(data: unknown): LocalBackupResponse | null {
  if (!hasRequestNumber(data) || !("outcome" in data)) return null;
  const outcome = outcomes.find((candidate) => candidate === data.outcome);
  return outcome === undefined ? null : { number: data.number, outcome };
}

function hasRequestNumber(data: unknown): data is { readonly number: number } {
  return isObject(data) && "number" in data && Number.isSafeInteger(data.number);
}

import { asRecord } from "../import/json-source.ts";

/** The record of an exported element that only helps to draw an item, such as a container's icon. */
export const pieceRecord = { exportedPiece: true } as const;

export const isPiece = (record: unknown): boolean => asRecord(record)["exportedPiece"] === true;

/** Uppercase letters, lowercase letters, and digits. */
export const base62 = 62;
const ROUNDING = 1e-12;

/** Number of distinct codes of a given length: alphabet^length. */
export function codeCount(alphabet: number, length: number): number {
  return alphabet ** length;
}

/**
 * Shortest length that gives at least `count` codes: ⌈log(count) / log(alphabet)⌉, and at least 1.
 * @param count 1 or more
 * @param alphabet 2 or more
 */
export function codeLength(count: number, alphabet: number): number {
  let length = Math.max(1, Math.floor(Math.log(count) / Math.log(alphabet) - ROUNDING));
  while (codeCount(alphabet, length) < count) length += 1;
  return length;
}

/** Bit widths of the fields in a 63-bit Snowflake ID. */
interface SnowflakeBits {
  /** Width of the timestamp, which counts milliseconds since a custom epoch. */
  readonly time: number;
  readonly machine: number;
  readonly sequence: number;
}

/** Twitter's layout ("Announcing Snowflake", 2010). */
export const snowflake: SnowflakeBits = { time: 41, machine: 10, sequence: 12 };

interface SnowflakeCapacity {
  /** Years (of 365.25 days) until the timestamp overflows. */
  readonly years: number;
  readonly machines: number;
  readonly idsPerSecondPerMachine: number;
}

export function snowflakeCapacity({ time, machine, sequence }: SnowflakeBits): SnowflakeCapacity {
  const msPerYear = 365.25 * 86_400_000;
  return { years: 2 ** time / msPerYear, machines: 2 ** machine, idsPerSecondPerMachine: 2 ** sequence * 1000 };
}

/**
 * Birthday bound on a collision among n random IDs: 1 − e^(−n(n − 1)/2N) (Feller 1968, II.3). The relative error is
 * O(n/N).
 * @param idCount n, 0 or more
 * @param space N, the number of possible IDs
 */
export function collisionProbability(idCount: number, space: number): number {
  return -Math.expm1((-idCount * (idCount - 1)) / (2 * space));
}

/** Approximate number of random IDs at which the collision probability reaches p (0 < p < 1): √(2N ln(1/(1 − p))). */
export function drawsUntilCollision(space: number, probability: number): number {
  return Math.sqrt(-2 * space * Math.log1p(-probability));
}

/** ID space needed for n random IDs to collide with probability at most p: n² / (2 ln(1/(1 − p))). */
export function spaceForCollision(idCount: number, probability: number): number {
  return idCount ** 2 / (-2 * Math.log1p(-probability));
}

export type Operation = "read" | "write";

const readVerbs = new Set(
  `get mget hget hmget hgetall batchget list find fetch read search query select scan count describe lookup load show
  aggregate exists ttl smembers sismember lrange zrange zscore head view check retrieve look`.split(/\s+/),
);
const writeVerbs = new Set(
  `set mset hset hmset setex setnx put post add insert update upsert replace merge delete del remove create save write
  store place submit send publish upload charge checkout cancel register mutation commit incr incrby decr expire lpush
  rpush sadd zadd index bulk patch persist invalidate evict`.split(/\s+/),
);

/** Returns the first word that means a read or a write, in lowercase. */
export function findVerb(text: string): string | undefined {
  const words = text.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  return words.split(/[^a-z]+/).find((word) => readVerbs.has(word) || writeVerbs.has(word));
}

export function operationOfText(text: string): Operation | null {
  const verb = findVerb(text);
  return verb === undefined ? null : readVerbs.has(verb) ? "read" : "write";
}

import { cacheStampedes, caching, consistentHashing } from "./catalog/cache-lessons.ts";
import { connectionPooling, indexing, replicas, sharding } from "./catalog/database-lessons.ts";
import { circuitBreakers, quorums } from "./catalog/failure-lessons.ts";
import { loadBalancing, queues, rateLimiting } from "./catalog/traffic-lessons.ts";
import type { Lesson } from "./lesson.ts";

/** In the order that they're offered. */
export const lessons: readonly Lesson[] = [
  loadBalancing,
  caching,
  cacheStampedes,
  replicas,
  sharding,
  queues,
  rateLimiting,
  indexing,
  connectionPooling,
  circuitBreakers,
  consistentHashing,
  quorums,
];

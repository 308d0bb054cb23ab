import * as v from "valibot";
import { detailsOf } from "#library/details.ts";
import { findById } from "#src/core/util/collections.ts";
import caching from "./chapters/caching.json" with { type: "json" };
import consistency from "./chapters/consistency.json" with { type: "json" };
import coordination from "./chapters/coordination.json" with { type: "json" };
import dataScaling from "./chapters/data-scaling.json" with { type: "json" };
import databases from "./chapters/databases.json" with { type: "json" };
import designReview from "./chapters/design-review.json" with { type: "json" };
import gettingStarted from "./chapters/getting-started.json" with { type: "json" };
import infrastructureStores from "./chapters/infrastructure-stores.json" with { type: "json" };
import messaging from "./chapters/messaging.json" with { type: "json" };
import network from "./chapters/network.json" with { type: "json" };
import resilience from "./chapters/resilience.json" with { type: "json" };
import security from "./chapters/security.json" with { type: "json" };
import services from "./chapters/services.json" with { type: "json" };
import storageAndBackups from "./chapters/storage-and-backups.json" with { type: "json" };
import traffic from "./chapters/traffic.json" with { type: "json" };
import { type Chapter, chapterSchema, type GuidePage } from "./page.ts";

/** Chapters follow the order in which their topics usually arise in a design. */
export const chapters: readonly Chapter[] = v.parse(v.array(chapterSchema), [
  gettingStarted,
  traffic,
  caching,
  databases,
  dataScaling,
  storageAndBackups,
  consistency,
  coordination,
  infrastructureStores,
  messaging,
  resilience,
  designReview,
  services,
  network,
  security,
]);

export const guidePages: readonly GuidePage[] = chapters.flatMap(({ pages }) => pages);

export function findGuidePage(id: string | null): GuidePage | undefined {
  return findById(guidePages, id);
}

export function findPagesForKind(kind: string): readonly GuidePage[] {
  const related = detailsOf(kind).guidePages ?? [];
  return guidePages.filter(({ id, kinds }) => kinds?.includes(kind) || related.includes(id));
}

export const selectionPages = guidePages.filter(({ blocks }) => blocks.some(({ type }) => type === "choice"));

import type { KindRule } from "#src/core/component-api/rules/failure-rule.ts";
import { unneededComponentRule } from "./unneeded-component-rule.ts";

/** These rules run on every component, regardless of type, because they need to solve a changed design. */
export const commonNodeRules: readonly KindRule[] = [unneededComponentRule];

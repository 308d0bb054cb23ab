import type { SolverReport } from "#src/core/results/solver-report.ts";

/**
 * Paths of the numeric fields, such as "nodes[].waitMs.p99". Excludes `exactness`, which is part of an explanation,
 * `sequence`, which is a tree, and `services`, which repeats the fields of a journey.
 */
type NumbersIn<Value, Path extends string> = Value extends number
  ? Path
  : Value extends readonly (infer Item)[]
    ? NumbersIn<Item, `${Path}[]`>
    : Value extends object
      ? {
          [Key in keyof Value & string]-?: Key extends "exactness" | "sequence" | "services"
            ? never
            : NumbersIn<Value[Key], Path extends "" ? Key : `${Path}.${Key}`>;
        }[keyof Value & string]
      : never;

/** Path of any numeric report field. Excludes risks, whose evidence has its own names. */
export type MetricPath = NumbersIn<Omit<SolverReport, "risks">, "">;

interface Leaf {
  readonly path: string;
  readonly value: number | null;
}

export function leavesOf(report: object): readonly Leaf[] {
  const leaves: Leaf[] = [];
  const walk = (value: unknown, path: string): void => {
    if (typeof value === "number" || value === null) leaves.push({ path, value });
    else if (Array.isArray(value)) for (const item of value) walk(item, `${path}[]`);
    else if (typeof value === "object")
      for (const [key, inner] of Object.entries(value)) walk(inner, path === "" ? key : `${path}.${key}`);
  };
  walk(report, "");
  return leaves;
}

/** Returns the path of every non-null value in a report, including objects and arrays. */
export function nonNullPaths(report: object): readonly string[] {
  const paths: string[] = [];
  const walk = (value: unknown, path: string): void => {
    if (value === null) return;
    paths.push(path);
    if (Array.isArray(value)) for (const item of value) walk(item, `${path}[]`);
    else if (typeof value === "object")
      for (const [key, inner] of Object.entries(value)) walk(inner, path === "" ? key : `${path}.${key}`);
  };
  walk(report, "");
  return paths;
}

/** Replaces each number in a report with a unique one, so that a test can identify the field that a value came from. */
export function withUniqueNumbers<Report extends object>(report: Report) {
  const pathOf = new Map<number, string>();
  const copyOf = (value: unknown, path: string): unknown => {
    if (typeof value === "number") {
      // With the fraction, a metric that adds or subtracts fields can't equal another field by chance.
      const unique = pathOf.size + 1 + 1 / Math.PI;
      pathOf.set(unique, path);
      return unique;
    }
    if (Array.isArray(value)) return value.map((item) => copyOf(item, `${path}[]`));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, copyOf(inner, path === "" ? key : `${path}.${key}`)]),
    );
  };
  return { copy: copyOf(report, "") as Report, pathOf };
}

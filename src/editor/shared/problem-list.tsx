import type { ParseWarning, Problem } from "#src/core/design/document.ts";
import styles from "./problem-list.module.css";

/** Lists a file's errors or corrections, each with its location and, for an error, the expected value. */
export function ProblemList({ problems }: { readonly problems: readonly (Problem | ParseWarning)[] }) {
  return (
    <ul className={styles["problems"]}>
      {problems.map((problem) => (
        <li key={`${problem.path} ${problem.message}`}>
          <p>{problem.message}</p>
          <Details {...problem} />
        </li>
      ))}
    </ul>
  );
}

function Details({ line, path, expected }: Partial<Pick<Problem, "line" | "path" | "expected">>) {
  // "$" is the whole file.
  const hasPath = path !== "$" && (line !== undefined || expected !== undefined);
  if (line === undefined && expected === undefined) return null;
  return (
    <p>
      {line !== undefined && `Line ${line}${hasPath ? ", " : ""}`}
      {hasPath && <code>{path}</code>}
      {expected !== undefined && (line !== undefined || hasPath ? `, expected ${expected}` : `Expected ${expected}.`)}
    </p>
  );
}

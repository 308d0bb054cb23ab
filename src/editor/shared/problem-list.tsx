import type { Design, ParseWarning, Problem } from "#src/core/design/document.ts";
import { describeErrorLimit } from "#src/core/design/file/validation-error.ts";
import styles from "./problem-list.module.css";

interface ProblemListProps {
  readonly problems: readonly (Problem | ParseWarning)[];
  /** False hides the expected values. */
  readonly hasAdvice?: boolean | undefined;
}

/** Lists a file's errors or corrections, each with its location and, for an error, the expected value. */
export function ProblemList({ problems, hasAdvice = true }: ProblemListProps) {
  const notice = describeErrorLimit(problems.filter((problem) => "code" in problem).length);
  return (
    <ul className={styles["problems"]}>
      {problems.map((problem) => (
        <li key={`${problem.path} ${problem.message}`}>
          <ProblemText {...problem} {...(!hasAdvice && { expected: undefined })} />
        </li>
      ))}
      {notice !== null && <li>{notice}</li>}
    </ul>
  );
}

function ProblemText({ message, line, path, expected }: ParseWarning & { readonly expected?: string | undefined }) {
  // "$" is the whole file, so only the line can locate the problem.
  if (path === "$") {
    return (
      <>
        <p>{line === undefined ? message : `Line ${line}: ${message}`}</p>
        {expected !== undefined && <p>Expected {expected}.</p>}
      </>
    );
  }
  return (
    <>
      <p>{message}</p>
      {(line !== undefined || expected !== undefined) && (
        <p>
          {line !== undefined && `Line ${line}, `}
          <code>{path}</code>
          {expected !== undefined && `, expected ${expected}`}
        </p>
      )}
    </>
  );
}

export interface ProblemLocation {
  readonly table: "nodes" | "edges" | "journeys";
  readonly id: string;
}

const recordPathPattern = /^\$\.(nodes|edges|journeys)\[(\d+)\]/;

/**
 * Finds the record that a JSON path such as `$.nodes[2].settings.hitRatio` refers to. Returns null if there's no such
 * record.
 */
export function locateProblem(design: Design, path: string): ProblemLocation | null {
  const match = recordPathPattern.exec(path);
  const table = match?.[1];
  if (table !== "nodes" && table !== "edges" && table !== "journeys") return null;
  const id = [...design[table].keys()][Number(match?.[2])];
  return id === undefined ? null : { table, id };
}

import { type ReactElement, useState } from "react";
import { leadRowCount } from "#src/analysis/metrics/text/lead-sentence.ts";
import { formatCapacity, type OverloadRow } from "#src/analysis/metrics/text/limit-text.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneLink } from "../pane-text.tsx";
import styles from "./answer.module.css";
import { CapacityValue } from "./capacity-value.tsx";

interface OverloadTableProps {
  readonly rows: readonly OverloadRow[];
  readonly onCapacitySet: () => void;
}

/** Lists what each overloaded component gets and handles. A name selects its cards. */
export function OverloadTable({ rows, onCapacitySet }: OverloadTableProps): ReactElement {
  const session = useSessionCommands();
  const [isExpanded, setExpanded] = useState(false);
  const rest = rows.length - leadRowCount;
  return (
    <>
      <table className={styles["overloads"]}>
        <thead>
          <tr>
            <th scope="col">Overloaded</th>
            <th scope="col">Demand</th>
            <th scope="col">Capacity</th>
          </tr>
        </thead>
        <tbody>
          {(isExpanded ? rows : rows.slice(0, leadRowCount)).map(({ members, subject, demand, capacity }) => (
            <tr key={members.join()}>
              <th scope="row">
                <button type="button" title={subject.capitalized} onClick={() => session.select(members, [])}>
                  <bdi>{subject.capitalized}</bdi>
                </button>
              </th>
              <td>{demand}</td>
              <td>{capacity ? <CapacityValue capacity={capacity} onDone={onCapacitySet} /> : formatCapacity(null)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rest > 0 && (
        <PaneLink aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? "Fewer" : `${rest} more`}
        </PaneLink>
      )}
    </>
  );
}

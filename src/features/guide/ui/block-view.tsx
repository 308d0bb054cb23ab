import { createContext, useContext, useState } from "react";
import { FieldStoreContext, pageFieldStore } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import type { Block, ClaimList } from "#src/features/guide/model/page.ts";
import type { SourceId } from "#src/features/guide/model/sources.ts";
import { type WorkedExample, type WorkedExampleId, workedExamples } from "#src/features/guide/model/worked-examples.ts";
import styles from "./guide.module.css";
import { PageLink } from "./page-link.tsx";
import { SelectionGuide } from "./selection-guide.tsx";

/** The page's sources while its source list is open. Each claim then shows its citation number. */
export const NumberedSources = createContext<readonly SourceId[] | null>(null);

function Citation({ source }: { readonly source: SourceId }) {
  const listed = useContext(NumberedSources);
  return listed === null ? null : <sup>[{listed.indexOf(source) + 1}]</sup>;
}

function renderClaims({ claims }: ClaimList) {
  return claims.map(([text, source]) => (
    <li key={text}>
      {text}
      <Citation source={source} />
    </li>
  ));
}

export function BlockView({ block }: { readonly block: Block }) {
  switch (block.type) {
    case "sides":
      return (
        <div className={styles["sides"]}>
          {block.sides.map((side) => (
            <div key={side.title}>
              <h3>{side.title}</h3>
              <ul>{renderClaims(side)}</ul>
            </div>
          ))}
        </div>
      );
    case "steps":
      return (
        <div>
          <h3>{block.title}</h3>
          <ol className={styles["steps"]}>{renderClaims(block)}</ol>
        </div>
      );
    case "table":
      return (
        <table>
          <thead>
            <tr>
              {block.head.map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {block.rows.map(([[name, ...cells], source]) => (
              <tr key={name}>
                <th scope="row">
                  {name}
                  <Citation source={source} />
                </th>
                {cells.map((cell, index) => (
                  <td key={block.head[index + 1]} data-good={cell === "good" || undefined}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    case "note":
      return (
        <p>
          <b>{block.title}</b> {block.text}
          <Citation source={block.source} />
        </p>
      );
    case "links":
      return (
        <div>
          <h3>{block.title}</h3>
          <ul className={styles["lines"]}>
            {block.needs.map(([problem, page]) => (
              <li key={problem}>
                {problem} <PageLink to={page} />
              </li>
            ))}
          </ul>
        </div>
      );
    case "sum":
      return <WorkedExampleView id={block.id} />;
    case "choice":
      return <SelectionGuide selection={block.selection} />;
  }
}

/** Renders a worked example with editable inputs. The values aren't saved in the design. */
function WorkedExampleView({ id }: { readonly id: WorkedExampleId }) {
  const { inputs, describeResult }: WorkedExample = workedExamples[id];
  const [values, setValues] = useState(inputs.map(({ defaultValue }) => defaultValue));
  return (
    <div className={styles["card"]}>
      <div className={styles["fields"]} data-count={inputs.length}>
        <FieldStoreContext value={pageFieldStore}>
          {inputs.map(({ defaultValue, ...field }, index) => (
            <NumberField
              key={field.label}
              {...field}
              value={values[index] ?? defaultValue}
              onCommit={(value) => setValues(values.with(index, value))}
            />
          ))}
        </FieldStoreContext>
      </div>
      <output>{describeResult(...values)}</output>
    </div>
  );
}

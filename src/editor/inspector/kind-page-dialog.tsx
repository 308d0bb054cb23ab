import { useEffect, useState } from "react";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { GuideLinks } from "#src/editor/shared/guide-links.tsx";
import { loadKindPage } from "#src/editor/shared/load-kind-page.ts";
import prose from "#src/editor/shared/markdown-view.module.css";
import { MarkdownView } from "#src/editor/shared/markdown-view.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import styles from "./inspector.module.css";

interface KindPageDialogProps {
  readonly kind: ComponentKind;
  readonly onClose: () => void;
}

/** Shows a component type's reference page, with its model, limitations, and sources. */
export function KindPageDialog({ kind, onClose }: KindPageDialogProps) {
  return (
    <Dialog open onClose={onClose} title={kind.title} description={kind.summary}>
      <GuideLinks pick={({ pagesAbout }) => pagesAbout(kind.id)} onFollow={onClose} />
      <Page kindId={kind.id} />
      <KindCost kind={kind} />
      <KindSettings kind={kind} />
    </Dialog>
  );
}

function Page({ kindId }: { readonly kindId: string }) {
  const [page, setPage] = useState<string | null>();
  useEffect(
    () =>
      onResolved(
        loadKindPage(kindId).catch(() => null),
        setPage,
      ),
    [kindId],
  );
  if (page === undefined) return <Skeleton lines={8} />;
  if (page === null) return <p>Couldn't load the documentation for this component type. Reopen it to try again.</p>;
  // Strip the heading, because the dialog already shows the title.
  return <MarkdownView source={page.replace(/^# .*\n/, "")} />;
}

/** Explains how a component type is priced under each billing mode. */
function KindCost({ kind }: { readonly kind: ComponentKind }) {
  const billingModes = kind.form.find(({ name }) => name === "billing")?.choices ?? [];
  return (
    <section className={prose["markdown"]}>
      <h3>Cost</h3>
      {billingModes.length === 0 ? (
        <p>{kind.cost({}, idleMonth).explanation}</p>
      ) : (
        <ul>
          {billingModes.map(({ value, title }) => (
            <li key={value}>
              {title}: {kind.cost({ billing: value }, idleMonth).explanation}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

/** A reference table of a component type's settings, with each default, description, and source. */
function KindSettings({ kind }: { readonly kind: ComponentKind }) {
  if (kind.form.length === 0) return null;
  return (
    <section className={prose["markdown"]}>
      <h3>All settings</h3>
      <div className={prose["scroll"]}>
        <table>
          <thead>
            <tr>
              <th scope="col">Setting</th>
              <th scope="col">Default</th>
              <th scope="col">Description</th>
            </tr>
          </thead>
          <tbody>
            {kind.form.map(({ name, title, defaultValue, unit, choices, help, source }) => (
              <tr key={name}>
                <th scope="row">
                  {title} <code>{name}</code>
                </th>
                <td>
                  {choices?.find(({ value }) => value === defaultValue)?.title ?? formatSetting(defaultValue, unit)}
                </td>
                <td>
                  {help} <span className={styles["quiet"]}>{source.text}</span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

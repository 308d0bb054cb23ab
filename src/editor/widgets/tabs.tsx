import { Tabs as Primitive } from "radix-ui";
import { type ReactNode, useEffect, useRef } from "react";
import { findById } from "#src/core/util/collections.ts";
import { onNextFrame } from "./schedule.ts";
import styles from "./tabs.module.css";

interface Tab<Id> {
  readonly id: Id;
  readonly label: string;
  readonly content: ReactNode;
}

interface TabsProps<Id> {
  readonly label: string;
  readonly tabs: readonly Tab<Id>[];
  readonly value: Id;
  /** Also called if the user clicks the active tab, so that the caller can reset that tab's view. */
  readonly onChange: (id: Id) => void;
  /** Rendered along the bottom edge of the tab list, over the content. */
  readonly progress?: ReactNode;
}

/** A single row of tabs. Only the active tab's content is mounted. */
export function Tabs<Id extends string>({ label, tabs, value, onChange, progress }: TabsProps<Id>) {
  const list = useRef<HTMLDivElement>(null);
  const focusedInPanel = useRef<Element | null>(null);
  // A link to another tab unmounts with its panel and loses focus, so move focus to the new tab.
  // biome-ignore lint/correctness/useExhaustiveDependencies: Only a change of tab unmounts a panel.
  useEffect(() => {
    return onNextFrame(() => {
      if (focusedInPanel.current?.isConnected === false && document.activeElement === document.body) {
        list.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus();
      }
    });
  }, [value]);
  const choose = (chosen: string) => {
    const tab = findById(tabs, chosen);
    if (tab !== undefined) onChange(tab.id);
  };
  return (
    <Primitive.Root className={styles["root"]} value={value} onValueChange={choose}>
      <Primitive.List ref={list} className={styles["list"]} aria-label={label}>
        {tabs.map((tab) => (
          <Primitive.Trigger
            key={tab.id}
            className={styles["tab"]}
            value={tab.id}
            onClick={() => {
              if (tab.id === value) onChange(tab.id);
            }}
          >
            {tab.label}
          </Primitive.Trigger>
        ))}
      </Primitive.List>
      <div className={styles["progress"]}>{progress}</div>
      {tabs.map((tab) => (
        <Primitive.Content
          key={tab.id}
          className={styles["panel"]}
          value={tab.id}
          onFocus={({ target }) => {
            focusedInPanel.current = target;
          }}
          onBlur={() => {
            focusedInPanel.current = null;
          }}
        >
          {tab.content}
        </Primitive.Content>
      ))}
    </Primitive.Root>
  );
}

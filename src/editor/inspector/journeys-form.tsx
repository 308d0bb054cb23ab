import { Plus } from "lucide-react";
import { catalog } from "#library/catalog.ts";
import { addJourney } from "#src/core/design/commands/add-journey.ts";
import type { Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { findLikelySource } from "#src/editor/shared/likely-traffic-source.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector.module.css";
import { JourneyCard } from "./journey-card.tsx";

export function JourneysForm({ design }: { readonly design: Design }) {
  const session = useSessionCommands();
  const source = findLikelySource(design, catalog);
  function add(from: string): void {
    const error = session.run("Add journey", addJourney, {
      journey: {
        id: nextId(design, "journey"),
        name: `Journey ${design.journeys.size + 1}`,
        source: from,
        guessed: {},
      },
    });
    if (error !== null) session.notify("problem", error);
  }
  return (
    <section className={styles["section"]}>
      <div className={styles["bar"]}>
        <h3>Journeys</h3>
        <Button
          size="small"
          icon={<Plus size={14} />}
          disabled={source === null}
          onClick={() => {
            if (source !== null) add(source);
          }}
        >
          Add journey
        </Button>
      </div>
      {design.journeys.size === 0 ? (
        <p className={styles["quiet"]}>
          {source === null
            ? "A journey is a request flow that starts at a component. Add a client first."
            : "A journey is a request flow that starts at a component. Add one and set its rate to see the load on each component."}
        </p>
      ) : (
        [...design.journeys.values()].map((journey) => (
          <JourneyCard key={journey.id} design={design} journey={journey} />
        ))
      )}
    </section>
  );
}

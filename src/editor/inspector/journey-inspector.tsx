import { useSession } from "#src/editor/ui-store/use-session.ts";
import { JourneyCard } from "./journey-card.tsx";

export function JourneyInspector({ id }: { readonly id: string }) {
  const design = useSession((state) => state.design);
  const journey = design.journeys.get(id);
  return journey === undefined ? null : <JourneyCard design={design} journey={journey} />;
}

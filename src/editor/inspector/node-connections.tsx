import { ArrowLeft, ArrowRight } from "lucide-react";
import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";
import { InspectorGroup } from "./inspector-group.tsx";

/** Lists a component's incoming and outgoing connections in call order. Clicking a row selects the connection. */
export function NodeConnections({ node }: { readonly node: DesignNode }) {
  const design = useDesign();
  const incoming = edgesTo(design, node.id);
  const outgoing = edgesFrom(design, node.id);
  if (incoming.length + outgoing.length === 0) return null;
  return (
    <InspectorGroup title="Connections" summary={`${incoming.length} incoming, ${outgoing.length} outgoing`}>
      <ul className={styles["list"]}>
        {incoming.map((edge) => (
          <ConnectionItem key={edge.id} edge={edge} label={`from ${nodeName(design, edge.source)}`} isIncoming />
        ))}
        {outgoing.map((edge) => (
          <ConnectionItem key={edge.id} edge={edge} label={`to ${nodeName(design, edge.target)}`} isIncoming={false} />
        ))}
      </ul>
    </InspectorGroup>
  );
}

interface ConnectionItemProps {
  readonly edge: DesignEdge;
  readonly label: string;
  readonly isIncoming: boolean;
}

function ConnectionItem({ edge, label, isIncoming }: ConnectionItemProps) {
  const session = useSessionCommands();
  const demandPerSecond = useSession((state) => findById(state.report?.edges, edge.id)?.demandPerSecond ?? null);
  return (
    <li>
      <button type="button" onClick={() => session.select([], [edge.id])}>
        {isIncoming ? <ArrowLeft size={14} /> : <ArrowRight size={14} />}
        <span>{label}</span>
        <span className={styles["quiet"]}>{formatRate(demandPerSecond)}</span>
      </button>
    </li>
  );
}

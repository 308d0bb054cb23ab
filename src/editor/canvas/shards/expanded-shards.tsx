import { type JSX, type ReactNode, Suspense } from "react";
import { FailedOverlay } from "#src/editor/widgets/lazy-component.tsx";
import { preloadableComponent } from "#src/editor/widgets/preloadable-component.tsx";

export interface ExpandedShardsProps {
  readonly id: string;
  readonly selected?: boolean | undefined;
  readonly riskIcon?: ReactNode;
  /** Replaces the name while the user renames the database. */
  readonly nameEditor?: ReactNode;
}

const { Component: ShardDiagram, preload } = preloadableComponent(
  async () => (await import("./shard-diagram.tsx")).ShardDiagram,
  () => <FailedOverlay />,
);

export const preloadShardDiagram: () => void = preload;

/** The face of an expanded database's card. */
export function ExpandedShards(props: ExpandedShardsProps): JSX.Element {
  return (
    <Suspense>
      <ShardDiagram {...props} />
    </Suspense>
  );
}

import { PageLink } from "../page-link.tsx";
import { PaneSection } from "../pane-section.tsx";

export function TopAssumptions() {
  return (
    <PaneSection id="top-assumptions">
      <PageLink to="assumptions" />
    </PaneSection>
  );
}

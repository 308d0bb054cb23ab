import { locateProblem } from "#src/editor/shared/problem-list.tsx";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";

/** Shows the errors in a node or edge that prevent the design from being analyzed. */
export function AnalysisErrors({ id }: { readonly id: string }) {
  const design = useDesign();
  const problems = useSession((state) => state.analysisProblems);
  return problems
    .filter((problem) => locateProblem(design, problem.path)?.id === id)
    .map((problem) => (
      <Banner key={`${problem.path} ${problem.message}`} tone="over" title="Can't analyze the design">
        {problem.message} Expected: {problem.expected}.
      </Banner>
    ));
}

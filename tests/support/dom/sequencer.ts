import { BaseSequencer, type TestSpecification } from "vitest/node";

/**
 * Runs the component tests together, before the others. Vitest replaces a worker whenever the environment changes. That
 * keeps DOM globals out of other tests, but each new worker loads the source again.
 */
export class ComponentsFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (moduleId.endsWith(".tsx") ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

// @vitest-environment dom
import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { createStore } from "zustand/vanilla";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import type { StorageHealth } from "#src/editor/session/storage-health.ts";
import { StorageFooter } from "./storage-footer.tsx";

test("advises a backup in Safari, and not the Dock, whose app has its own storage", () => {
  const safari: Partial<StorageHealth> = {
    backup: { savedAtMs: null, putOffUntilMs: null },
    backupFile: { state: "impossible" },
    promptForPersistence: null,
    evictsInactiveSites: true,
  };
  render(
    <StorageFooter
      designs={[{ savedAtMs: 0, trashedAtMs: null } as DesignSummary]}
      health={createStore(() => safari as StorageHealth)}
      isTrashShown={false}
      onShowTrash={vi.fn()}
      backupFile={{ choose: vi.fn(), resume: vi.fn(), dismissEarlier: vi.fn(), stop: vi.fn() }}
      onSaveBackup={vi.fn()}
      onSnooze={vi.fn()}
    />,
  );
  expect(screen.getByRole("contentinfo").textContent).toContain(
    "deletes them after seven days without a visit. You don't have a backup yet.Back up all designs",
  );
});

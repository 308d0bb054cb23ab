import type { ReactElement } from "react";
import { useStore } from "zustand";
import type { StoreApi } from "zustand/vanilla";
import type { StorageHealth } from "#src/editor/session/storage-health.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { createPersistentToggle, useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";

interface StorageNoticesProps {
  /** True if a design is open. The editor reports its own save errors, so that banner is omitted here. */
  readonly isEditing?: boolean;
  readonly health: StoreApi<StorageHealth>;
}

/** Shows banners about browser storage problems and how to resolve them. */
export function StorageNotices({ health, isEditing = false }: StorageNoticesProps) {
  const { connection, message, missingDesigns, restored, recovered, unsavedDesigns, promptForPersistence } =
    useStore(health);
  return (
    <>
      {connection === "newer-version" && (
        <Banner
          tone="near"
          title="A newer version of Plimsoll is open in this browser"
          actions={
            <Button size="small" onClick={() => location.reload()}>
              Reload page
            </Button>
          }
        >
          You can view designs, but you can't save them until you reload the page.
        </Banner>
      )}
      {connection === "blocked" && (
        <Banner tone="near" title="Another tab is blocking a storage upgrade">
          Close your other Plimsoll tabs. This page then continues automatically.
        </Banner>
      )}
      {connection === "unavailable" && !isEditing && (
        <Banner tone="over" title="Can't save designs in this browser">
          {message} Private windows and some browser settings block storage. You can keep working, but download your
          design before you close the page.
        </Banner>
      )}
      {!isEditing &&
        unsavedDesigns.map(({ id, name }) => (
          <Banner key={id} tone="near" title={`"${name}" isn't saved`}>
            Storage was full or unavailable when you created it. <a href={`#/design/${id}`}>Open unsaved design</a>
          </Banner>
        ))}
      {restored.length > 0 && (
        <Banner
          title={restored.length === 1 ? "Restored a lost design" : `Restored ${restored.length} lost designs`}
          onDismiss={() => health.setState({ restored: [] })}
        >
          The browser lost {restored.map(({ name }) => name).join(", ")}. Plimsoll restored{" "}
          {restored.length === 1 ? "it" : "them"} from a local backup of the last save. To add any missing versions,
          import a backup file.
        </Banner>
      )}
      {recovered.map((edits) => (
        <Banner
          key={edits.id}
          title={
            edits.savedAs === null
              ? "Free up storage to recover unsaved edits"
              : `Unsaved edits are in "${edits.savedAs}"`
          }
          onDismiss={() => health.setState({ recovered: recovered.filter((other) => other !== edits) })}
        >
          {edits.name} changed after those edits, so{" "}
          {edits.savedAs === null
            ? "they'll become a separate design the next time you open it"
            : "they're a separate design"}
          .
        </Banner>
      ))}
      {missingDesigns.length > 0 && (
        <Banner
          tone="near"
          title={
            missingDesigns.length === 1
              ? "A saved design is missing"
              : `${missingDesigns.length} saved designs are missing`
          }
          onDismiss={() => health.setState({ missingDesigns: [] })}
        >
          This browser no longer has {missingDesigns.map(({ name }) => name).join(", ")}. Browsers delete data if you
          clear site data or run low on disk space. You can still open any files that you downloaded.
        </Banner>
      )}
      {isEditing && promptForPersistence !== null && <PersistenceOffer onAccept={promptForPersistence} />}
    </>
  );
}

const persistenceOffer = createPersistentToggle("plimsoll.persistence-offer", true, "answered");
const editsBeforeOffer = 5;

/** Explains the browser's storage prompt once the user has work to lose. After an answer, only the home page offers it. */
function PersistenceOffer({ onAccept }: { readonly onAccept: () => void }): ReactElement | null {
  const isUnanswered = useToggleValue(persistenceOffer);
  const hasStoredEdits = useSession(
    ({ revision, saveState }) =>
      revision >= editsBeforeOffer && ["saved", "saving", "unsaved"].includes(saveState.state),
  );
  if (!isUnanswered || !hasStoredEdits) return null;
  const accept = () => {
    persistenceOffer.toggle();
    onAccept();
  };
  return (
    <Banner
      onDismiss={persistenceOffer.toggle}
      actions={
        <Button size="small" onClick={accept}>
          Allow persistent storage…
        </Button>
      }
    >
      This browser can delete your designs if disk space runs low.
    </Banner>
  );
}

package org.justonce.it.compat;

import java.nio.file.Path;
import org.jboss.shrinkwrap.api.GenericArchive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ExplodedExporter;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;

/** A folder that is stored as a ZIP file. */
record PackedFolder(Path zip) {

  void pack(Path folder) {
    ShrinkWrap.create(ExplodedImporter.class)
        .importDirectory(folder.toFile())
        .as(ZipExporter.class)
        .exportTo(zip.toFile(), true);
  }

  /** Extracts the files into a new folder, whose parent must exist. */
  void unpack(Path folder) {
    ShrinkWrap.create(ZipImporter.class)
        .importFrom(zip.toFile())
        .as(GenericArchive.class)
        .as(ExplodedExporter.class)
        .exportExploded(folder.getParent().toFile(), folder.getFileName().toString());
  }
}

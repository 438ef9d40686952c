package org.justonce.spreadsheet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLEventFactory;
import javax.xml.stream.XMLEventReader;
import javax.xml.stream.XMLEventWriter;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.events.Attribute;
import javax.xml.stream.events.StartElement;
import javax.xml.stream.events.XMLEvent;

/**
 * Some programs write cells with {@code s=""}. The library fails at them. Others give a formula
 * without a result an empty value, which it takes for an empty text.
 */
final class XlsxRepair {
  private XlsxRepair() {}

  /** A temporary copy of a workbook that has passed {@link XlsxCheck}; the caller deletes it. */
  static Path copyOf(ZipFile zip) throws IOException {
    Path copy = Files.createTempFile("justonce-", ".upload");
    boolean isWhole = false;
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
      for (ZipEntry part : XlsxCheck.parts(zip)) {
        out.putNextEntry(new ZipEntry(part.getName()));
        try (InputStream in = zip.getInputStream(part)) {
          copy(in, new BufferedOutputStream(out));
        }
      }
      isWhole = true;
    } catch (XMLStreamException e) {
      throw XlsxCheck.damaged();
    } finally {
      if (!isWhole) {
        Files.delete(copy);
      }
    }
    return copy;
  }

  private static void copy(InputStream in, OutputStream out) throws XMLStreamException {
    XMLInputFactory input = XMLInputFactory.newDefaultFactory();
    input.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    XMLEventReader reader = input.createXMLEventReader(in);
    XMLEventWriter writer = XMLOutputFactory.newDefaultFactory().createXMLEventWriter(out, "UTF-8");
    boolean isNumber = false;
    while (reader.hasNext()) {
      XMLEvent event = reader.nextEvent();
      String name = event.isStartElement() ? event.asStartElement().getName().getLocalPart() : "";
      if (name.equals("c")) {
        Attribute type = event.asStartElement().getAttributeByName(new QName("t"));
        isNumber = isNumber(type == null ? null : type.getValue());
      }
      if (isNumber && name.equals("v") && reader.peek().isEndElement()) {
        reader.nextEvent();
      } else if (!event.isStartDocument()) {
        writer.add(event.isStartElement() ? repaired(event.asStartElement()) : event);
      }
    }
    writer.flush();
  }

  private static StartElement repaired(StartElement element) {
    List<Attribute> kept = new ArrayList<>();
    element.getAttributes().forEachRemaining(kept::add);
    return kept.removeIf(
            one -> one.getName().getLocalPart().equals("s") && one.getValue().isEmpty())
        ? XMLEventFactory.newDefaultFactory()
            .createStartElement(element.getName(), kept.iterator(), element.getNamespaces())
        : element;
  }

  /** By the attribute {@code t} of a cell. */
  static boolean isNumber(String type) {
    return type == null || type.equals("n");
  }
}

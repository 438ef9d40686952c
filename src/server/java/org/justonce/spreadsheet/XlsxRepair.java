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
 * Removes two quirks from a workbook: the empty style attribute {@code s=""}, on which fastexcel
 * fails, and the empty value of an uncalculated formula, which it reads as an empty string.
 */
final class XlsxRepair {
  private XlsxRepair() {}

  /** Writes a repaired copy of a workbook that passed {@link XlsxCheck}. The caller deletes it. */
  static Path copyOf(ZipFile zip) throws IOException {
    Path copy = Files.createTempFile("justonce-", ".upload");
    boolean isComplete = false;
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
      for (ZipEntry part : XlsxCheck.parts(zip)) {
        out.putNextEntry(new ZipEntry(part.getName()));
        try (InputStream in = zip.getInputStream(part)) {
          copy(in, new BufferedOutputStream(out));
        }
      }
      isComplete = true;
    } catch (XMLStreamException e) {
      throw XlsxCheck.damagedFileError();
    } finally {
      if (!isComplete) {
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
        writer.add(event.isStartElement() ? withoutEmptyStyle(event.asStartElement()) : event);
      }
    }
    writer.flush();
  }

  private static StartElement withoutEmptyStyle(StartElement element) {
    List<Attribute> attributes = new ArrayList<>();
    element.getAttributes().forEachRemaining(attributes::add);
    return attributes.removeIf(
            attribute ->
                attribute.getName().getLocalPart().equals("s") && attribute.getValue().isEmpty())
        ? XMLEventFactory.newDefaultFactory()
            .createStartElement(element.getName(), attributes.iterator(), element.getNamespaces())
        : element;
  }

  /** Whether the type attribute {@code t} of a cell denotes a number. */
  static boolean isNumber(String type) {
    return type == null || type.equals("n");
  }
}

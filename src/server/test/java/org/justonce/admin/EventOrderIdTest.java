package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventOrderIdTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'t','data':{'orderId':'o-1','amountMinor':1}}",
        "{'data':{'more':{'orderId':'no'},'list':[{'orderId':'no'}],'orderId':'o-1'}}",
        "{'orderId':'no','more':{'orderId':'no'},'data':{'orderId':'o-1'}}",
        "{'data':{'orderId':'o-1','reference':'cut o"
      })
  void theOrderIdIsReadFromTheDataObject(String text) {
    assertThat(EventOrderId.extract(text.replace('\'', '"'))).contains("o-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "no JSON",
        "{}",
        "[{'data':{'orderId':'no'}}]",
        "{'data':'orderId'}",
        "{'data':{'orderId':1}}",
        "{'data':{'orderId':null}}",
        "{'data':{},'more':{'orderId':'no'}}",
        "{'data':{'orderId':'cu",
        "{'data':{'orderId':"
      })
  void aMissingOrMalformedOrderIdGivesAnEmptyResult(String text) {
    assertThat(EventOrderId.extract(text.replace('\'', '"'))).isEmpty();
  }

  @Test
  void anUpperCaseIdIsLowerCasedAndANullEventHasNoId() {
    assertThat(
            EventOrderId.extract(
                "{\"data\":{\"orderId\":\"018F0000-0000-7000-8000-00000000000A\"}}"))
        .contains("018f0000-0000-7000-8000-00000000000a");
    assertThat(EventOrderId.extract(null)).isEmpty();
  }
}

[assembly: EndToEnd]
